/** The short texts that only the diagram has. The words for messages, events and nodes are those of the terminal. */
import { encodeText, renderText } from '@weekend/protocol/encoded-text';
import { type Language, type Values, wordTemplates } from '../words/templates.ts';

const en = {
  term: 'term {term}',
  stores: 'applied data: {pair}',
  'stores-nothing': 'applied data: none',
  late: 'late',
  again: 'again',
  lost: 'lost',
  open: 'on its way',
  client: 'client',
  clients: 'clients',
  'your-code': 'your code',
  'the-test': 'the test',
  'omitted-one': '1 event not shown',
  'omitted-some': 'events not shown',
  omitted: '{count} events not shown',
  'more-sent': 'sent messages not shown: {count}',
  log: 'log of {node}',
  committed: 'committed',
  deleted: 'deleted',
  legend:
    'A box is a log entry, with its index and term. ✓: the node knows that it is committed. Deleted entries are struck out.',
  deciding: 'The deciding event',
  diagram: 'Diagram of the run. Time runs downwards.',
};

const ja: typeof en = {
  term: 'ターム {term}',
  stores: '適用後のデータ：{pair}',
  'stores-nothing': '適用後のデータ：なし',
  late: '遅延',
  again: '重複',
  lost: '消失',
  open: '配送中',
  client: 'クライアント',
  clients: 'クライアント',
  'your-code': 'あなたのコード',
  'the-test': 'テスト',
  'omitted-one': '1 件のイベントを省略',
  'omitted-some': '途中のイベントを省略',
  omitted: '{count} 件のイベントを省略',
  'more-sent': '送信した {count} 件のメッセージを省略',
  log: '{node} のログ',
  committed: 'コミット済み',
  deleted: '削除済み',
  legend:
    '箱はログのエントリで、インデックスとタームを示します。✓ はコミット済みだとノードが知っているもの、取り消し線は削除済みです。',
  deciding: '原因のイベント',
  diagram: '実行の図。時間は上から下へ進みます。',
};

const templates = { en: { ...wordTemplates.en, ...en }, ja: { ...wordTemplates.ja, ...ja } };

/** Returns an encoded text, so that a stored layout can be drawn in each language. */
export const label = (id: keyof typeof en, values?: Values): string => encodeText(id, values);

export const decodeLabel = (encoded: string, language: Language): string => renderText(encoded, templates[language]);
