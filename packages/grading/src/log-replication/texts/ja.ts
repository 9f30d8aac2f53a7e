/** All texts of stage 04 in Japanese. */

import { raftMistakes } from '../../raft/texts/ja.ts';
import type { Translation } from '../../texts/texts.ts';
import type { en } from './en.ts';
import { followers } from './followers.ja.ts';
import { leaders } from './leaders.ja.ts';
import { runs } from './runs.ja.ts';

export const ja: Translation<typeof en> = {
  title: 'ログ複製',
  milestones: {
    'leader-appends': {
      title: 'クライアントのコマンドをログに追加するのはリーダーだけ',
      rule: 'Raft §5.3、図 2「Rules for Leaders」',
      hints: [
        'コマンドを受け付けるのはリーダーだけです。`onCommand` は、リーダーでは何を返し、ほかのノードでは何を返していますか。',
        'エントリにはタームとコマンドがあります。新しいエントリのタームは何ですか。',
        'リーダーでなければ `null` を返します。リーダーなら、`state.currentTerm` を持つエントリで `replaceAfter(state.log, lastIndex(state.log), [entry])` の結果を保存します。その後で `lastIndex(state.log)` を返します。',
      ],
    },
    'consistency-check': {
      title: 'リーダーとログが一致する場合だけエントリを受け入れる',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」受信側の手順 1、2',
      hints: [
        'フォロワーが拒否する理由は 2 つです。リーダーが古いときと、エントリが自分のログにつながらないときです。両方を確認していますか。',
        '`prevLogIndex` と `prevLogTerm` は、新しいエントリの 1 つ前のエントリを表します。自分のログにそのエントリがない場合や、タームが違う場合はどうなりますか。',
        '`message.term` が `state.currentTerm` より小さいか、`termAt(state.log, message.prevLogIndex)` が `message.prevLogTerm` と違えば、拒否して戻ります。それ以外はエントリを保存し、`matchIndex` を `prevLogIndex + entries.length` にして返信します。',
      ],
    },
    'appends-what-is-new': {
      title: '新しいエントリを保存し、遅れたメッセージでもエントリを失わない',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」受信側の手順 3、4',
      hints: [
        'フォロワーが削除してよいのは、メッセージとタームが違う位置からだけです。コードはどのインデックスからログを置き換えていますか。',
        '古いメッセージは遅れて届くことがあり、自分のログよりエントリが少ないことがあります。残しておくべきエントリはどれですか。',
        '`termAt(state.log, prevLogIndex + 1 + i)` が `entries[i].term` と違う最初の `i` を探します。見つかったときだけ、`replaceAfter(state.log, prevLogIndex + i, entries.slice(i))` の結果を保存します。',
      ],
    },
    'follower-commits': {
      title: 'フォロワーは、リーダーがコミットしたものをコミットする',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」受信側の手順 5',
      hints: [
        'フォロワーは `message.leaderCommit` から `commitIndex` を決めますが、制限が 2 つあります。コードはどの制限を適用していますか。',
        'メッセージで一致を確認できるのは、そのメッセージの最後のエントリまでです。自分のログのほうが長いことがあるのは、なぜですか。',
        'メッセージを受け入れるたびに、`leaderCommit` と `prevLogIndex + entries.length` の小さいほうを求めます。それが今の値より大きいときだけ、`state.commitIndex` に代入します。',
      ],
    },
    'unordered-messages': {
      title: '遅延、重複、順序の入れ替わりがあっても正しく動く',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」受信側',
      hints: [
        'イベントの最後のメッセージを見てください。フォロワーがすべきことは、拒否、エントリの保存、返信だけ、のどれですか。',
        '古いリーダーからのメッセージや、2 回目に届いたメッセージかもしれません。そのとき変わってはいけないものは何ですか。',
        '拒否したときは何も変更しません。メッセージのエントリをすべて持っているなら、ログはそのままにします。`commitIndex` は下げず、返信の `matchIndex` は自分のログではなくメッセージから計算します。',
      ],
    },
    'sends-what-is-missing': {
      title: 'リーダーは、各フォロワーに足りないエントリを送る',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」引数',
      hints: [
        '`nextIndex[peer]` は、そのフォロワーに送る最初のエントリです。コードはどこでこれを設定し、どこで読んでいますか。',
        '`prevLogIndex` は、最初の新しいエントリの 1 つ前のインデックスです。そのエントリのタームはどこにありますか。',
        '`onElected` で、各 `nextIndex` を `lastIndex(state.log) + 1` にします。`sendEntries` では、`prevLogIndex`、`termAt`、`entriesAfter` に `nextIndex[peer] - 1` を使います。エントリがなくてもメッセージを送ります。',
      ],
    },
    'repairs-logs': {
      title: 'リーダーは、食い違ったフォロワーのログを修復する',
      rule: 'Raft §5.3、図 7、図 2「Rules for Leaders」',
      hints: [
        '拒否は、`nextIndex` が大きすぎることを意味します。そのときリーダーは何を変更し、次に何をしていますか。',
        'イベントにある 2 つのログを比べてください。どのインデックスまで一致していますか。`nextIndex` はそこまで戻っていますか。',
        '成功の後は、`matchIndex[from]` を `message.matchIndex` まで、`nextIndex[from]` をその値 + 1 まで上げます。拒否の後は、`matchIndex[from]` より大きいままなら `nextIndex[from]` を 1 下げて、もう一度送ります。',
      ],
    },
    'commits-by-majority': {
      title: 'リーダーは、十分な数のノードが保存したエントリをコミットする',
      rule: 'Raft §5.3、図 2「Rules for Leaders」',
      hints: [
        'どのフォロワーがエントリを持っているかは、`matchIndex` で分かります。コードはどのノードを、いつ数えていますか。',
        '1、2、3、4、5 ノードのクラスターで、過半数はそれぞれ何台ですか。リーダーも数えてください。',
        '`commitIndex` より後の各インデックスで、リーダーを 1、そのインデックス以上の `matchIndex` をそれぞれ 1 と数えます。合計が `state.peers.length + 1` の半分より多く、エントリが現在のタームのものならコミットします。成功の返信のたびと、`onCommand` で行います。',
      ],
    },
    'only-its-own-term': {
      title: 'コミットしたエントリは、後のリーダーに上書きされない',
      rule: 'Raft §5.4.2、図 8',
      hints: [
        '古いタームのエントリは、過半数が持っていても、後のリーダーに置き換えられることがあります。リーダーがコミットしたエントリのタームはいくつですか。',
        'ステップ 6 の例 C と D では、どちらも過半数がエントリ 1 を持っています。しかし、n2 が n3 を断るのは D だけです。この違いを生むのは、どのエントリですか。',
        '`termAt(state.log, index)` が `state.currentTerm` と等しいときだけ、`commitIndex` をそのインデックスまで上げます。古いエントリがこの条件を満たさなくても、その後のエントリは調べます。',
      ],
    },
    'random-faults': {
      title: 'どんな障害が重なっても、すべてのノードが同じログをコミットする',
      rule: 'Raft 図 3（§5.3、§5.4）',
      hints: [
        'イベントを最後から逆に読んでください。どのエントリが問題になっていますか。どのノードがそれを持っていましたか。',
        '保存した内容より多くを確認応答したノードや、早すぎるコミットをしたノードはどれですか。',
        '`replaceAfter` の結果は、必ず `world.save` に渡します。`message.term` が現在のタームでない返信は無視します。`matchIndex` に入れるのは、`onElected` での 0 と、成功の返信の値だけにします。',
      ],
    },
    'message-overhead': {
      title: '複製に必要なメッセージは少なく、待機中はハートビートだけ',
      rule: 'Raft §5.3',
      hints: [
        'フォロワーが確認応答を返したエントリはどれですか。リーダーはそれをもう一度送る必要がありません。',
        '正常な 3 ノードのクラスターで、1 つのコマンドに何通のメッセージが必要ですか。イベントから数えてください。',
        '成功の返信のたびに `nextIndex` を上げ、`nextIndex` 以降のエントリだけを送ります。自分で `sendEntries` を呼び出すのは、拒否で `nextIndex` を下げたときだけにします。',
      ],
    },
    'small-saves': {
      title: '任意：変わったエントリだけを保存する',
      rule: 'Raft 図 2、Persistent state on all servers',
      hints: [
        '`world.save({ log: state.log })` は、すべてのエントリを書き直します。すでにディスクにあるのはどれですか。',
        '`replaceAfter` は何を返しますか。',
        '`onCommand` と `onAppendEntries` では `world.save({ log: replaceAfter(…) })` と書き、`replaceAfter` には新しいエントリだけを渡します。`state.log` 全体の保存はすべて削除します。',
      ],
    },
    'fast-backtracking': {
      title: '任意：少ない往復で、最後に一致するエントリを見つける',
      rule: 'Raft §5.3：任意の最適化（プロトコルの往復を減らす方法）',
      hints: [
        '§5.3 の「If desired, the protocol can be optimized」で始まる段落を読んでください。フォロワーは拒否の返信に何を加えますか。',
        '`AppendEntriesReply` には省略可能なフィールド `conflict` があります。矛盾したタームとその最初のインデックスがわかると、リーダーは何を飛ばせますか。',
        '拒否するときは、`prevLogIndex` にある自分のタームと、そのタームの最初のインデックスを `conflict` に入れます。ログが短いときは、`null` と「最後のインデックス + 1」にします。リーダーは `nextIndex` を `conflict.index` まで下げますが、`matchIndex` より大きく保ちます。',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...leaders, ...followers, ...runs },
};
