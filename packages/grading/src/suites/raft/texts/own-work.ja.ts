/** The mistakes of a handler that does the work of another stage, in Japanese. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import { type ownWorkMistakes as en, savedFields, singleValues } from './own-work.en.ts';

export const ownWorkMistakes: MistakesTranslation<typeof en> = {
  'foreign-field': ({ node, handler, name, isHarmless, before, after }) => ({
    found: `${node} で、あなたの \`${handler}\` が${savedFields.includes(name) ? '、メモリ上か `world.save` で' : ''} \`state.${name}\` を${singleValues.includes(name) ? ` ${before} から ${after} に` : ''}変更しました。`,
    expected: `\`${handler}\` は \`${name}\` を読むだけにします。${isHarmless ? harmless : (reasons[name] ?? '')}`,
    rule: '各ハンドラーは自分のステージのフィールドだけを変更する',
    hint: `\`${handler}\` か、そこから呼び出す関数で、\`${name}\` を変更している行を探してください。${remedies[name] ?? 'その行か、その呼び出しを削除します。'}`,
  }),
  'foreign-message': ({ node, handler, name, isHarmless }) => ({
    found: `${node} で、あなたの \`${handler}\` が \`${name}\` メッセージを送りました。`,
    expected: `この種類のメッセージは、別のステージだけが送ります。${isHarmless ? harmless : '受信側は、そのステージが送信前に行う確認を前提にしています。'}`,
    rule: '各ステージは自分のメッセージだけを送る',
    hint: `\`${name}\` を送る行を削除してください。`,
  }),
  'foreign-timer': ({ node, handler, name, isHarmless }) => ({
    found: `${node} で、あなたの \`${handler}\` が${timerNames[name] ?? ''}タイマーをリセットしたか、止めました。`,
    expected: `\`${handler}\` はこのタイマーを変更しません。${isHarmless ? harmless : (timerReasons[name] ?? '')}`,
    rule: '各ステージは自分のタイマーだけを使う',
    hint: `タイマー \`'${name}'\` を使っている行を削除してください。`,
  }),
};

const harmless = 'このテストでは害はありませんでしたが、このステージにその行は必要ありません。';

const timerNames: Readonly<Record<string, string>> = {
  election: '選挙',
  heartbeat: 'ハートビート',
  confirm: '確認用の',
  snapshot: 'スナップショット用の',
};

const timerReasons: Readonly<Record<string, string>> = {
  election: 'この変更があると、リーダーが故障しても、ノードが選挙を始めないことがあります。',
  heartbeat: 'この変更があると、リーダーのハートビートが間に合わず、フォロワーが選挙を始めることがあります。',
  confirm:
    'ステージ 05 が読み取りのために使います。この変更があると、読み取りに返信がなかったり、ノードがクラッシュしたりすることがあります。',
  snapshot: 'この変更があると、ノードがスナップショットを書き終えられず、ログが伸び続けることがあります。',
};

const waitingClients = 'ステージ 05 は、待っているクライアントに返信するためにこのリストを使います。';

const reasons: Readonly<Record<string, string>> = {
  currentTerm: 'タームは、ステージ 03 が投票先や役割と一緒に変更します。',
  votedFor: '投票先を忘れたノードは 1 つのタームで 2 回投票できるので、リーダーが 2 台選ばれることがあります。',
  role: 'どのノードがリーダーになり、各ノードがどのリーダーに従うかは、ステージ 03 が決めます。',
  'role.matchIndex': 'リーダーはこのインデックスを数えてコミットするので、値を上げてよいのはフォロワーの返信だけです。',
  log: 'ステージ 04 が、リーダーのログをフォロワーにコピーし、保存します。',
  commitIndex:
    'エントリが安全かどうかを判断できるのはステージ 04 だけです。コミットが早すぎると、後のリーダーが置き換えるエントリを適用することがあります。',
  lastApplied:
    'フレームワークは、適用したエントリをこの値で数えます。値が変わると、ノードはエントリを飛ばしたり、2 回適用したりします。',
  'kv.machine': 'すべてのノードのデータが同じになるのは、データがコミット済みのエントリだけで決まる場合です。',
  'kv.writes': waitingClients,
  'kv.reads': waitingClients,
  snapshot:
    '実際のノードにスナップショットがある場合、それはログの先頭のエントリの代わりです。再起動のときと、これらのエントリを持たないフォロワーのために必要です。',
  locks:
    '実際のノードは、クライアントのセッションとロックをここに保持します。これらはすべてのノードで同じでなければなりません。',
  configurations: '実際のノードは、クラスターのメンバーをここから調べます。',
};

const remedies: Readonly<Record<string, string>> = {
  log: 'その行を削除します。ステージ 05 と 08 でエントリを追加するには、`propose` を呼び出します。',
  commitIndex: 'その行を削除します。エントリが安全になれば、ステージ 04 が `commitIndex` を上げます。',
  'kv.machine': 'このデータを変更するのは、`apply` と、スナップショットを復元するときのステージ 07 だけです。',
};
