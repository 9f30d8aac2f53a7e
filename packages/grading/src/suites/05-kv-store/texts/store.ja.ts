/** Mistakes of the state machine, in Japanese. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import { quote } from '../client-requests.ts';
import type { AboutKey, store as en } from './store.en.ts';

export const store = {
  'key-missing': (about) => ({
    found: `n1 は \`${about.request}\` に返信しました。${allKeys(about.request)}返信にキー ${quote(about.key)} がありません。`,
    expected: `エントリ ${about.entry} が書き込んだので、返信にこのキーが入ります。${ignored(about)}`,
    hint: advice(about),
  }),
  'key-unexpected': (about) => ({
    found: `n1 は \`${about.request}\` に返信しました。${allKeys(about.request)}返信にキー ${quote(about.key)} があります。`,
    expected: `${about.exists ? 'リクエストの対象ではない' : about.entry === 0 ? 'どのエントリも保存していない' : `エントリ ${about.entry} が削除した`}ので、返信にこのキーは入りません。${ignored(about)}`,
    hint: advice(about),
  }),
  'keys-unsorted': ({ request, key, next }) => ({
    found: `n1 は \`${request}\` に返信しました。返信では、キー ${quote(key)} がキー ${quote(next)} より前にあります。`,
    expected: '返信には各キーが 1 回ずつ、キーの順に入ります。',
    hint: 'ペアを `sorted.put` で保存し、読み取りでもその順序を保っていますか。',
  }),
  'wrong-pair-field': (about) => ({
    found: `n1 は \`${about.request}\` に返信しました。返信では、キー ${quote(about.key)} の \`${about.field}\` が ${about.found} です。`,
    expected: `このキーを${about.field === 'createIndex' ? `作成したのはエントリ ${about.expected}` : `最後に変更したのはエントリ ${about.entry}`} なので、\`${about.field}\` は ${about.expected} です。${ignored(about)}`,
    hint: advice(
      { ...about, isStored: false },
      `\`apply\` はペアの \`${about.field}\` をどう設定しますか。新しいキーと既存のキーの両方を確認してください。`,
    ),
  }),
  'wrong-index': ({ request, found, expected, source, isStored }) => ({
    found: `n1 は \`${request}\` に返信しました。返信の \`index\` は ${found} です。`,
    expected: `\`index\` は ${expected} です。${sources[source](expected)}`,
    hint: isStored
      ? '状態には正しいインデックスがあります。読み取りは、どのフィールドを返信に入れていますか。'
      : '`changedAt` と `graves` をどこで変更していますか。削除したキーはすべて数え、何も変えないエントリは数えません。',
  }),
  'index-decreased': ({ request, before, after }) => ({
    found: `\`${request}\` への返信の \`index\` は ${before} でした。さらに書き込んだ後は ${after} になりました。`,
    expected: 'インデックスは減りません。減ると、監視しているクライアントが変更を見落とします。',
  }),
  'cas-misjudged': ({ write, before, isChanged }) => ({
    found: `キー foo ${before === null ? 'はありませんでした' : `の \`modifyIndex\` は ${before} でした`}。次に n1 は \`${write}\` を適用しました。あなたのコードはキーを変更${isChanged ? 'しました' : 'しませんでした'}。`,
    expected: `${before === null ? '存在しないキーに一致する `cas` は 0 だけな' : `\`cas\` が \`modifyIndex\` と${isChanged ? '違う' : '等しい'}`}ので、書き込みは${isChanged ? '何も変えません' : '成功します'}。`,
    hint: '条件はどの 2 つの数を比べていますか。`cas` が 0 の場合、キーがない場合、値が空の場合はどうなりますか。',
  }),
  'data-differs': ({ first, second, applied, field, values }) => ({
    found: `${first} と ${second} は同じ ${applied} 個のエントリを適用しました。\`${field}\` ${values ? `は、${first} では ${values[0] ?? '値なし'}、${second} では ${values[1] ?? '値なし'} です` : 'が違います'}。`,
    expected: '`state.kv.machine` の内容を決めるのはログだけなので、同じデータになります。',
    rule: 'Raft §2：複製状態機械',
    hint: '`apply` は時計、乱数、役割、`commitIndex` を使っていませんか。ほかのハンドラーが `state.kv.machine` を変更していませんか。',
  }),
  'applied-unequally': ({ ms }) => ({
    found: `ネットワークは ${ms} ms の間正常でしたが、適用したエントリの数がノードによって違います。`,
    expected:
      '同じ数になります。フレームワークが `state.lastApplied` で数えるので、このフィールドは変更しないでください。',
  }),
} satisfies MistakesTranslation<typeof en>;

const ignored = ({ ignored }: AboutKey): string =>
  ignored
    ? `エントリ ${ignored.index} は${ignored.isRepeated ? '以前の書き込みの再送な' : ' `cas` が一致しない'}ので、何も変えません。`
    : '';

function advice(
  { isStored, ignored, hasSessions }: AboutKey,
  hint = '`apply` は各エントリで、どのキーを保存または削除しますか。',
) {
  if (isStored)
    return 'このキーについて `state.kv.machine.pairs` は正しい内容です。読み取りはペアをどう選んでいますか。';
  if (ignored?.isRepeated === false) return '`apply` は何かを変える前に `cas` を確認していますか。';
  return hasSessions
    ? '`apply` はどの書き込みを飛ばしますか。判断に使えるのは、`cas` と、まったく同じセッションの保存済みの `seq` だけです。'
    : hint;
}

const sources = {
  pair: () => 'キーが存在する場合は、ペアの `modifyIndex` を返します。',
  prefix: (index: number) =>
    `このプレフィックスのキーを最後に書き込みまたは削除したのは、エントリ ${index} です。値が違うと、監視しているクライアントが変更を見落としたり、変更がないのに通知を受けたりします。`,
  store: (index: number) =>
    index === 0
      ? 'キーを変更したエントリはまだありません。'
      : `該当するキーはなく、ストアを最後に変更したのはエントリ ${index} です。`,
};

const allKeys = (request: string) => (request.includes('prefix ""') ? 'この prefix はすべてのキーに一致します。' : '');
