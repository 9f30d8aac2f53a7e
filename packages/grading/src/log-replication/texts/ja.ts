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
        '図 2 の「Leaders」を読んでください。リーダーはクライアントのコマンドをどうしますか。',
        'エントリにはタームとコマンドがあります。新しいエントリのタームは何ですか。',
        'コマンドの後の 3 つを見てください。`state.log`、保存したログ、返したインデックスです。新しいエントリはどちらのログでも最後にありますか。インデックスはその位置ですか。',
      ],
    },
    'consistency-check': {
      title: 'リーダーとログが一致する場合だけエントリを受け入れる',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」受信側の手順 1、2',
      hints: [
        '図 2 の「AppendEntries RPC」で、受信側の手順 1 と 2 を読んでください。フォロワーが拒否するのはどんなときですか。',
        '`prevLogIndex` と `prevLogTerm` は、新しいエントリの 1 つ前のエントリを表します。自分のログにそのエントリがない場合や、タームが違う場合はどうなりますか。',
        '`prevLogIndex` が 0 の場合、自分のログの終わりより後の場合、ハートビートの場合で条件を試してください。毎回、図 2 と同じ結果になりますか。',
      ],
    },
    'appends-what-is-new': {
      title: '矛盾するエントリだけを削除し、新しいエントリを追加する',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」受信側の手順 3、4',
      hints: [
        '図 2 の「AppendEntries RPC」で、受信側の手順 3 と 4 を読んでください。フォロワーはどのエントリを削除しますか。',
        '古いメッセージは遅れて届くことがあり、自分のログよりエントリが少ないことがあります。残しておくべきエントリはどれですか。',
        '紙に、自分のログと、その下にメッセージのエントリを、インデックスをそろえて書いてください。最初にタームが違うのはどのインデックスですか。ログはそこから先だけを変え、返信の前に保存してください。',
      ],
    },
    'follower-commits': {
      title: 'フォロワーは、リーダーがコミットしたものをコミットする',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」受信側の手順 5',
      hints: [
        '図 2 の「AppendEntries RPC」で、受信側の手順 5 を読んでください。どの 2 つの数を比べますか。',
        '「last new entry」は、自分のログではなく、このメッセージの最後のエントリです。自分のログのほうが長いことがあるのはなぜですか。',
        '`leaderCommit`、`prevLogIndex + entries.length`、メッセージの前後の `commitIndex` を書き出してください。自分のコードで `commitIndex` が減ることはありますか。',
      ],
    },
    'unordered-messages': {
      title: '遅延、重複、順序の入れ替わりがあっても正しく動く',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」受信側',
      hints: [
        '最後のメッセージを見てください。図 2 の受信側の 5 つの手順のうち、どれが当てはまりますか。',
        '古いリーダーからのメッセージや、2 回目に届いたメッセージかもしれません。そのとき変わってはいけないものは何ですか。',
        '5 つの手順について 1 行ずつ、このメッセージで求められることと、自分のコードがしたことを書いてください。最初に違うのはどこですか。',
      ],
    },
    'sends-what-is-missing': {
      title: 'リーダーは、各フォロワーに足りないエントリを送る',
      rule: 'Raft §5.3、図 2「AppendEntries RPC」引数',
      hints: [
        '図 2 の「Volatile state on leaders」を読んでください。`nextIndex` はフォロワーの何を表しますか。',
        '`prevLogIndex` は、最初の新しいエントリの 1 つ前のインデックスです。そのエントリのタームはどこにありますか。',
        'メッセージを、図 2 の 6 つの引数と比べてください。エントリは `prevLogIndex` のすぐ後から始まっていますか。新しいエントリがなくても、すべてのフォロワーにメッセージが届きますか。',
      ],
    },
    'repairs-logs': {
      title: 'リーダーは、食い違ったフォロワーのログを修復する',
      rule: 'Raft §5.3、図 7、図 2「Rules for Leaders」',
      hints: [
        '図 2 の「Leaders」を読んでください。拒否されたリーダーは何を変え、次に何をしますか。',
        '図 7 は、ログがどのように食い違うかを示しています。2 つのログはどのインデックスまで一致していますか。',
        '返信のたびに、このフォロワーの `nextIndex` と `matchIndex` を、図 2 から、次に自分のコードから書き出してください。返信が失われたり 2 回届いたりすると、どうなりますか。',
      ],
    },
    'commits-by-majority': {
      title: 'リーダーは、過半数が保存したエントリをコミットする',
      rule: 'Raft §5.3、図 2「Rules for Leaders」',
      hints: [
        '図 2 の「Leaders」の最後の規則を読んでください。`matchIndex` について何と書かれていますか。',
        '1、2、3、4、5 ノードのクラスターで、過半数はそれぞれ何台ですか。リーダーも数えてください。',
        '`commitIndex` より後のインデックスごとに、このタームで確認応答を返したノードを書き出してください。抜けているノードや、2 回数えたノードはありませんか。',
      ],
    },
    'only-its-own-term': {
      title: '過半数を数えてコミットするのは、自分のタームのエントリだけ',
      rule: 'Raft §5.4.2、図 8',
      hints: [
        '5 枚の紙を使って、図 8 を (a) から (e) まで順に試してください。(d) でエントリ 2 はどうなりますか。',
        '図 2 の「Leaders」の最後の規則には条件が 3 つあります。タームについての条件はどれですか。',
        '`currentTerm` と、新しい `commitIndex` にあるエントリのタームを書き出してください。図 8 の (c) と (e) では何が違いますか。',
      ],
    },
    'random-faults': {
      title: 'どんな障害が重なっても、すべてのノードが同じログをコミットする',
      rule: 'Raft 図 3（§5.3、§5.4）',
      hints: [
        '出来事を最後から逆に読んでください。どのエントリが問題になっていますか。どのノードがそれを持っていましたか。',
        '保存した内容より多くを確認応答したノードや、早すぎるコミットをしたノードはどれですか。',
        'このエントリに確認応答を返したときの各ノードのログを、最後のログと比べてください。どの出来事で変わりましたか。',
      ],
    },
    'message-overhead': {
      title: '複製に必要なメッセージは少なく、待機中はハートビートだけ',
      rule: 'Raft §5.3',
      hints: [
        'フォロワーが確認応答を返したエントリはどれですか。リーダーはそれをもう一度送る必要がありません。',
        '正常な 3 ノードのクラスターで、1 つのコマンドに何通のメッセージが必要ですか。出来事から数えてください。',
        '同じフォロワーへの連続する 2 通のメッセージを比べてください。2 通目に同じエントリが入っているのはなぜですか。',
      ],
    },
    'small-saves': {
      title: '任意：変わったエントリだけを保存する',
      rule: 'Raft 図 2、Persistent state on all servers',
      hints: [
        '`world.save({ log: state.log })` は、すべてのエントリを書き直します。すでにディスクにあるのはどれですか。',
        '`replaceAfter` は何を返しますか。',
        '`onCommand` と `onAppendEntries` の `world.save` を見てください。ログが 10,000 エントリのとき、いくつ書き込みますか。',
      ],
    },
    'fast-backtracking': {
      title: '任意：少ない往復で、最後に一致するエントリを見つける',
      rule: 'Raft §5.3：任意の最適化（プロトコルの往復を減らす方法）',
      hints: [
        '§5.3 の「If desired, the protocol can be optimized」で始まる段落を読んでください。フォロワーは拒否の返信に何を加えますか。',
        '`AppendEntriesReply` には省略可能なフィールド `conflict` があります。矛盾したタームとその最初のインデックスがわかると、リーダーは何を飛ばせますか。',
        '拒否の回数を、2 つのログが食い違うタームの数と比べてください。リーダーが尋ねる回数を決めているのはどちらですか。',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...leaders, ...followers, ...runs },
};
