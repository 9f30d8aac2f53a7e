/** All texts of stage 05 in Japanese. */
import type { Translation } from '../../texts/texts.ts';
import { clients } from './clients.ja.ts';
import type { en } from './en.ts';
import { events } from './events.ja.ts';
import { leaders } from './leaders.ja.ts';
import { store } from './store.ja.ts';

export const ja: Translation<typeof en> = {
  title: 'キーバリューストア',
  milestones: {
    indexes: {
      title: '書き込んだキーが、正しいインデックスとともに見つかる',
      rule: 'Consul KV：CreateIndex、ModifyIndex、Flags',
      hints: [
        'ペアにはキーのほかに、値、`flags`、`createIndex`、`modifyIndex` があります。それぞれどこから来ますか。',
        'キーをもう一度書き込むと、どのインデックスが変わりますか。その間に削除されていた場合はどうですか。',
        'put では `modifyIndex` と `changedAt` を `index` にし、`flags` は書き込みの値にします。既存のキーの `createIndex` は変えません。get にはペアの `modifyIndex` を、キーがなければ `changedAt` を返信します。',
      ],
    },
    'lists-and-deletes': {
      title: '一覧はキーの順に並び、その `index` フィールドは減らない',
      rule: 'Consul KV：一覧と削除',
      hints: [
        'プレフィックスを監視するクライアントは、見た中で最大のインデックスを覚えています。いちばん新しいキーが削除されると、何が見えますか。',
        '`kv-state.ts` のコメントを読んでください。状態機械のどのフィールドが削除を覚えていますか。',
        '書き込みで実際に削除したキーごとに、キーと `index` を `state.kv.machine.graves` に保存します。一覧には、そのプレフィックスを持つペアと削除済みキーのうち、最大のインデックスを返信します。',
      ],
    },
    'compare-and-set': {
      title: '`cas` 付きの書き込みは、期待したインデックスのときだけキーを変える',
      rule: 'Consul KV：check-and-set',
      hints: [
        '`cas` は、キーの `modifyIndex` と等しい必要があります。あなたの条件は何を比べていますか。`cas` が 0 のとき、キーがないとき、値が空のときはどうなりますか。',
        '依頼が届いてからエントリが適用されるまでに、ほかの書き込みが適用されることがあります。条件はいつ確かめますか。',
        '`cas` が `undefined` でなければ、`apply` で変更の前に確認します。put では、キーの `modifyIndex`（キーがなければ 0）と比べます。違っていれば、`done: false` を返信するだけにします。',
      ],
    },
    'answered-when-applied': {
      title: 'リーダーは、書き込みを適用してから返信する',
      rule: 'Raft §5.3',
      hints: [
        'コミットされていないエントリは、まだ失われることがあります。コードはどのハンドラーで書き込みに返信していますか。',
        '`propose` はエントリのインデックスを返します。`apply` は、そのインデックスを待つクライアントをどうやって見つけますか。',
        '`onRequest` では、`propose` が `null` を返したときだけ返信し、それ以外はクライアントを `state.kv.writes` に追加します。`apply` の最後で put と delete の両方に `replyToWriter` を呼び出し、そこで `writer.id` を付けた `Reply` を送ります。',
      ],
    },
    'exactly-once': {
      title: '繰り返された書き込みは 1 回だけ実行され、同じ返信を受け取る',
      rule: 'Raft §8、博士論文 §6.3',
      hints: [
        '2 回実行された、または実行されなかった書き込みを探してください。その `session` と `seq` について、状態機械は何を記録していましたか。記録したのはどのハンドラーですか。',
        '次のリーダーも、繰り返された書き込みを見分ける必要があります。すべてのノードで同じデータになるのは、`state.kv` のどの部分ですか。',
        '`apply` では、ストアを変更する前にセッションを調べます。`id.seq` が `latest.seq` 以下なら、`latest.answer` を返信して戻ります。それ以外のセッション付きの書き込みでは、`seq` と `answer` を `sessions` に保存します。',
      ],
    },
    'same-state-machine': {
      title: '同じエントリを適用したノードは、同じデータを持つ',
      rule: 'Raft §2：複製された状態機械',
      hints: [
        '状態機械が依存してよいのはログだけです。`apply` はほかに何を読んでいますか。',
        '時計、乱数、役割はノードごとに違います。そのどれかが `state.kv.machine` の内容を決めていませんか。',
        '`state.kv.machine` は `apply` の中だけで、`entry` と `index` の値だけを使って変更します。待っているクライアントがいないノードでも、同じように変更します。',
      ],
    },
    'leadership-lost': {
      title: 'リーダーでなくなったノードは、待っているクライアントに返信する',
      rule: 'Raft §5.3、§8',
      hints: [
        '`onDeposed` が呼ばれたとき、まだ待っているクライアントはどれですか。その依頼について何がわかっていますか。',
        '待っている書き込みのエントリを、次のリーダーが持っているかどうか、このノードにわかりますか。読み取りがストアを変更することはありますか。',
        '`onDeposed` では、`state.kv.writes` の各項目に `unknown` を、`state.kv.reads` の各項目に `not-leader` を返信します。その後、両方のリストを `[]` にします。',
      ],
    },
    'stale-reads': {
      title: 'どのノードも stale の読み取りにすぐ答える',
      rule: 'Consul：一貫性モード `stale`',
      hints: [
        'stale の読み取りは、そのノードのコピーを返します。キーは 2 段階でコピーに入ります。`onRequest` が書き込みをログに追加し、`apply` がそれを保存します。',
        '`apply` はすべてのノードで実行されます。`readKey` は `state.kv.machine.pairs` からキーを探します。キーをそこに保存していますか。',
        '`onRequest` では、`write: ask` を付けて `propose` を呼び出してください。`apply` では、`pairs` と、`write.key` と `write.value` を持つペアを `sorted.put` に渡します。`readKey` は変更しないでください。',
      ],
    },
    'confirmed-reads': {
      title: 'consistent の読み取りは、過半数がリーダーを確認するまで待つ',
      rule: 'Raft §8、博士論文 §6.4',
      hints: [
        '答えるのはリーダーだけで、過半数に確認されてからです。どの読み取りも、それが届いた後に提案した no-op を待っていますか。',
        '1 つの読み取りを追ってください。どこに記録し、どのイベントで返信しますか。no-op のとき、`apply` が先に return していませんか。',
        'stale でない get には、`apply` でその `readIndex` に達したときだけ答えます。`propose` が `null` を返したときと `onDeposed` では拒否します。ステップ 11 のラウンドを使う場合は、その `term` と `round` の返信だけを、1 ノードにつき 1 回数えます。',
      ],
    },
    'new-leader-reads': {
      title: 'リーダーは、読み取りに古いデータを返さない',
      rule: 'Raft §8',
      hints: [
        '交代させられたリーダーは、新しいエントリをコミットできません。では、読み取りが届いた後に追加したエントリを適用できたら、リーダーには何がわかりますか。',
        '新しいリーダーの `commitIndex` は小さすぎることがあります。クライアントが書き込まない場合、何によって増えますか。',
        '`onElected` と、stale でない get のたびに no-op を提案します。そのインデックスを `readIndex` にして読み取りを記録し、`null` なら `not-leader` を返信します。`apply` では、`readIndex` が `index` と等しい読み取りに返信し、リストから取り除きます。',
      ],
    },
    'default-reads': {
      title: '有効なリースがなければ、default の読み取りには確認が必要',
      rule: '博士論文 §6.4.1',
      hints: [
        'リースを持つのはリーダーだけで、ほかのリーダーが選ばれない間に限ります（博士論文 §6.4.1）。両方を確認していますか。',
        'リースは、返信が届いたときではなく、リーダーが確認を求めたときに始まります。その時刻をどこに保存していますか。',
        'ラウンドを最初に送るときに `world.now` を記録します。過半数が確認したら、その時刻の `electionTimeout.min` 後をリースの期限にします。リースはリーダーでだけ使い、`onDeposed` で消します。',
      ],
    },
    'stale-read-story': {
      title: 'リーダーが 2 人いる間も、consistent の読み取りは正しい',
      rule: 'Consul：一貫性モード `default` と `consistent`',
      hints: [
        '古いリーダーが答えてよいのは、リースが終わるまでの default の読み取りだけです。あなたのコードでは、どの読み取りがリースを使いますか。',
        'consistent の読み取りに答える前に、リーダーにはどのメッセージが必要ですか。',
        "リースを使うのは、`mode` が `'default'` のときだけにします。`'consistent'` の読み取りは、それが届いた後に始まる no-op かラウンドを必ず待たせます。",
      ],
    },
    histories: {
      title: 'どんな障害が重なっても、クライアントから見えるストアは一貫している',
      rule: 'Raft §8：線形化可能性',
      hints: [
        '矛盾する依頼がイベントに並んでいます。古い値や、書き込まれていない値を含む返信はどれですか。',
        'シードを再実行して、返信したノードでこのキーを追ってください。どのエントリで変わりましたか。',
        '書き込みと stale でない読み取りには、`apply` からだけ結果を返します。ストアを変更する前にセッションを確認します。`onDeposed` では両方のリストを空にし、各書き込みに `unknown` を返信します。',
      ],
    },
    'five-nodes': {
      title: '3 台が動いていれば、5 台のクラスターはクライアントに応答する',
      rule: 'Raft §2、§8',
      hints: [
        '3 台が止まっています。残りの 2 台が答えられる依頼はどれですか。',
        '3 台が戻ったとき、待っていたクライアントはどうなりますか。',
        'どのリクエストにも返信します。`propose` が `null` を返したら `not-leader` を、`apply` では結果を返し、残りには `onDeposed` で返信します。`onElected` では no-op を提案します。',
      ],
    },
    transactions: {
      title: '任意：トランザクションの書き込みをすべて実行する',
      rule: 'トランザクションの書き込みは 1 つのエントリを共有する',
      hints: [
        'トランザクションは、複数の書き込みを含む 1 つのエントリです。ノードはこのエントリで `apply` を何回呼びますか。',
        '`apply` で `index` と `id` を出力してください。2 つ目の書き込みを飛ばしているのはどの条件ですか。',
        '`apply` から、前に見た `index` の呼び出しを飛ばす条件を削除します。ノードが同じエントリを 2 回適用することはありません。',
      ],
    },
  },
  mistakes: { ...store, ...clients, ...leaders },
  events,
};
