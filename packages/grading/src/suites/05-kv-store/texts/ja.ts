/** All texts of stage 05 in Japanese. */

import type { Translation } from '../../../texts/texts.ts';
import { raftMistakes } from '../../raft/texts/ja.ts';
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
        '`createIndex` は、キーが存在する間は変わりません。`modifyIndex` は put のたびに、`changedAt` はどれかのキーが変わるたびに更新されます。',
        'put では `modifyIndex` を `index` にし、`flags` は書き込みの値にします。既存のキーの `createIndex` は変えず、新しいキーでは `index` にします。put と、実際にキーを消した delete では、`changedAt` を `index` にします。get にはペアの `modifyIndex` を、キーがなければ `changedAt` を返信します。',
      ],
    },
    'lists-and-deletes': {
      title: '一覧はキーの順に並び、その `index` フィールドは減らない',
      rule: 'Consul KV：一覧と削除',
      hints: [
        'プレフィックスを監視するクライアントは、見た中で最大のインデックスを覚えています。いちばん新しいキーが削除されると、何が見えますか。',
        '削除したキーにはペアがないので、削除のインデックスを残せません。そこで状態機械は、`graves` に墓標を残します。',
        'delete や delete-tree で実際に消したキーごとに、キーと `index` を `state.kv.machine.graves` に保存し、`changedAt` も設定します。一覧には、そのプレフィックスを持つペアと墓標のうち、最大のインデックスを返信します。どちらもなければ、`changedAt` を返信します。',
      ],
    },
    'compare-and-set': {
      title: '`cas` 付きの書き込みは、期待したインデックスのときだけキーを変える',
      rule: 'Consul KV：check-and-set',
      hints: [
        '2 つのクライアントが、同じ `cas` の書き込みを送ります。どちらが成功するかをノードが決められるのは、いつですか。',
        'リクエストが届いてからエントリが適用されるまでに、ほかの書き込みが適用されることがあります。そのため、すべてのノードが同じ判断をする `apply` で決めます。`cas` が 0 の場合も条件です。',
        '`cas` が `undefined` でなければ、`apply` で再送の確認の後に調べます。キーの `modifyIndex`（キーがなければ 0）と比べます。違っていれば、どのキーも変えず、答えを `done: false` にします。この答えも、ほかの答えと同じように返信し、セッションに記録します。',
      ],
    },
    'answered-when-applied': {
      title: '書き込みには、そのエントリを適用したときに返信する',
      rule: 'Raft §5.3',
      hints: [
        'ステップ 2 の例を順に見てください。Anna のエントリがもう失われなくなるのは、どの時点からですか。',
        'コミット済みのエントリのためだけに呼ばれるハンドラーはどれですか。複数のクライアントが同時に待つこともあります。待っているクライアントのどの値が、そのエントリを表していますか。',
        '`onRequest` では、`propose` が `null` を返したら `not-leader` を返信し、それ以外はクライアントを `state.kv.writes` に追加するだけにします。`replyToWriter` は、`apply` で put や delete の後に呼び出します。返信する相手は、`item.index` が `index` と等しいクライアントだけです。',
      ],
    },
    'exactly-once': {
      title: '繰り返された書き込みは 1 回だけ実行され、同じ返信を受け取る',
      rule: 'Raft §8、博士論文 §6.3',
      hints: [
        '2 回実行された、または実行されなかった書き込みを探してください。その `session` と `seq` について、状態機械は何を記録していましたか。記録したのはどのハンドラーですか。',
        'クライアントは書き込みを 1 つずつ送り、順に番号を付けるので、最後に適用した `seq` から再送を見分けられます。次のリーダーにもこの番号が必要なので、状態機械に入れます。',
        '`apply` では、ストアを変更する前にセッションを調べます。`id.seq` が `latest.seq` 以下なら、`latest.answer` を返信して return します。それ以外のセッション付きの書き込みでは、`seq` と `answer` を `sessions` に保存します。',
      ],
    },
    'same-state-machine': {
      title: 'テストで、同じエントリから同じデータができる',
      rule: 'Raft §2：複製状態機械',
      hints: [
        '2 つのノードは同じエントリを適用しました。`apply` はほかに何を読んでいますか。',
        '状態機械が依存してよいのはログだけです。時計、乱数、役割、待っているクライアントは、ノードごとに違います。',
        '`state.kv.machine` は `apply` の中だけで変更します。使ってよいのは、`entry`、`index`、すでに `state.kv.machine` にあるデータだけです。待っているクライアントがいないノードでも、同じように変更します。',
      ],
    },
    'leadership-lost': {
      title: 'リーダーでなくなったノードは、待っているクライアントに返信する',
      rule: 'Raft §5.3、§8',
      hints: [
        '`onDeposed` が呼ばれたとき、まだ待っているクライアントはどれですか。そのリクエストについて何がわかっていますか。',
        '待っている書き込みのエントリを次のリーダーが持っているかどうか、このノードにはわかりません。読み取りは、どちらの場合もストアを変更しません。',
        '`onDeposed` では、`state.kv.writes` の各項目に `unknown` を、`state.kv.reads` の各項目に `not-leader` を返信します。その後、両方のリストを `[]` にします。',
      ],
    },
    'stale-reads': {
      title: 'どのノードも stale 読み取りにすぐ答える',
      rule: 'Consul：一貫性モード `stale`',
      hints: [
        'クライアントが put を送りました。キーは、どの 2 つのハンドラーを通ってストアに入りますか。',
        '`onRequest` は書き込みを `propose` でログに追加するだけです。保存するのは `apply` で、すべてのノードで実行されます。その後、`readKey` が `state.kv.machine.pairs` からキーを探します。',
        '`onRequest` では、`write: ask` を付けて `propose` を呼び出します。`apply` では、put のたびに、`pairs` と、`write.key` と `write.value` を持つペアを `sorted.put` に渡します。ステップ 1 では、`readKey` の変更は不要です。',
      ],
    },
    'confirmed-reads': {
      title: 'テストで、consistent 読み取りが過半数を待つ',
      rule: 'Raft §8、博士論文 §6.4',
      hints: [
        'consistent 読み取りを 1 つ、ハンドラーの中で追ってください。どこに記録し、どのイベントで返信しますか。',
        '読み取りが届いた後にリーダーが送ったメッセージを、過半数が確認する必要があります。読み取りが届いた後にログに追加した no-op がコミットされれば、そのことがわかります。',
        'stale でない get には、`apply` でその `readIndex` に達したときに答えます。`propose` が `null` を返したときと `onDeposed` では拒否します。ステップ 11 のラウンドを使う場合は、読み取りの後に始まったラウンドを過半数が確認したときに答えます。その `term` と `round` の返信だけを、1 ノードにつき 1 回数えます。',
      ],
    },
    'new-leader-reads': {
      title: 'テストしたリーダー交代で、consistent 読み取りが古い値を返さない',
      rule: 'Raft §8',
      hints: [
        'あるノードの役割は `leader` です。それでも、成功した書き込みがストアに欠けていることがあります。それはどんな 2 つの状況ですか。',
        'リーダーは、すでに交代させられているかもしれません。あるいは、当選したばかりで、何がコミット済みかを知らないかもしれません。読み取りが届いた後にログに追加したエントリを適用すれば、どちらの心配もなくなります。',
        '`onElected` と、stale でない get のたびに no-op を `propose` でログに追加します。そのインデックスを `readIndex` にして読み取りを記録し、`null` なら `not-leader` を返信します。`apply` では、`readIndex` が `index` と等しい読み取りに返信し、リストから取り除きます。',
      ],
    },
    'default-reads': {
      title: '有効なリースがなければ、default 読み取りには確認が必要',
      rule: '博士論文 §6.4.1',
      hints: [
        'リーダーがラウンドなしで default 読み取りに答えるのは、どんなときですか。そのとき、最後の確認はどれだけ古い可能性がありますか。',
        '確認は遅れて届くことがあります。そのため、リースは返信が届いたときではなく、リーダーが問い合わせたときに始まります。また、新しいリーダーのストアは、リースがあっても不完全なことがあります。',
        'ラウンドを最初に送るときに `world.now` を記録します。過半数が確認したら、記録した時刻の `electionTimeout.min` 後をリースの期限にします。リースは、自分のタームのエントリを適用済みのリーダーで、default 読み取りにだけ使います。`onDeposed` で消します。',
      ],
    },
    'stale-read-story': {
      title: 'リーダーが 2 台いる実行でも、consistent 読み取りは正しい',
      rule: 'Consul：一貫性モード `default` と `consistent`',
      hints: [
        'あなたのコードでは、どの読み取りがリースを使いますか。consistent 読み取りは、どのメッセージを待ちますか。',
        'リースは、以前のメッセージと時計に頼っています。consistent 読み取りには、それが届いた後に送ったメッセージへの確認が必要です。',
        "リースを使うのは、`mode` が `'default'` のときだけにします。`'consistent'` の読み取りは、それが届いた後に始まる no-op かラウンドを必ず待つようにします。",
      ],
    },
    histories: {
      title: 'ランダムな実行で、クライアントから見えるストアは一貫している',
      rule: 'Raft §8：線形化可能性',
      hints: [
        '矛盾するリクエストがイベントに並んでいます。古い値や、書き込まれていない値を含む返信はどれですか。',
        'よくある原因は 3 つです。コミット前の返信、再送の二重実行、交代させられたリーダーでの読み取りです。シードを再実行して、返信したノードでキーを追ってください。',
        '書き込みの結果は `apply` からだけ返します。consistent 読み取りは、新しい no-op かラウンドを待つようにします。ストアを変更する前にセッションを確認します。`onDeposed` では、各書き込みに `unknown` を返信し、両方のリストを空にします。',
      ],
    },
    'five-nodes': {
      title: '3 台が互いに通信できれば、5 台のクラスターはクライアントに応答する',
      rule: 'Raft §2、§8',
      hints: [
        '3 台が止まっている間に答えられるリクエストはどれですか。3 台が戻ったとき、待っていたクライアントはどうなりますか。',
        '過半数がなければ、書き込みと consistent 読み取りには結果を返せません。これらのリクエストにも、クライアントが先に進めるように、後で必ず返信します。',
        'どのリクエストにも返信します。`propose` が `null` を返したら `not-leader` を、`apply` では結果を返し、残りには `onDeposed` で返信します。`onElected` では no-op を `propose` でログに追加します。',
      ],
    },
    transactions: {
      title: '任意：トランザクションの書き込みをすべて実行する',
      rule: 'トランザクションの書き込みは 1 つのエントリを共有する',
      hints: [
        'トランザクションは、複数の書き込みを含む 1 つのエントリです。ノードはこのエントリで `apply` を何回呼びますか。',
        'ノードは、書き込みごとに同じ `index` で `apply` を呼びます。そのため、同じ `index` がもう一度現れても、繰り返しではありません。',
        '`apply` から、前に見た `index` の呼び出しを飛ばす条件を削除します。フレームワークが、ストアの同じコピーに対して `apply` の呼び出しを繰り返すことはありません。',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...store, ...clients, ...leaders },
  events,
};
