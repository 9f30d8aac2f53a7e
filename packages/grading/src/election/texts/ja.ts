/** All texts of stage 03 in Japanese. */
import { raftEvents, raftMistakes } from '../../raft/texts/ja.ts';
import type { Translation } from '../../texts/texts.ts';
import { elections } from './elections.ja.ts';
import type { en } from './en.ts';
import { preVote } from './pre-vote.ja.ts';
import { runs } from './runs.ja.ts';
import { timer } from './timer.ja.ts';
import { votes } from './votes.ja.ts';

export const ja: Translation<typeof en> = {
  title: 'リーダー選挙',
  milestones: {
    'newer-term': {
      title: 'より新しいタームを受け取ったノードはフォロワーになる',
      rule: 'Raft §5.1、図 2「Rules for All Servers」',
      hints: [
        '図 2 の「Rules for All Servers」を読んでください。より新しいタームを見たノードは何をしますか。',
        '投票はタームごとのものです。タームが変わると、`votedFor` はどうなりますか。',
        'ノードは返信した直後にクラッシュするかもしれません。それまでに保存しておくべき 2 つのフィールドはどれですか。',
      ],
    },
    'stand-for-election': {
      title: 'タイマーが切れたノードは選挙を始める',
      rule: 'Raft §5.2、図 2「Rules for Candidates」',
      hints: [
        '図 2 の「Candidates」には、選挙を始めるときの手順が 4 つあります。ハンドラーはそのうちどれを行っていますか。',
        '候補者は自分に投票します。どの 2 つのフィールドが変わりますか。それはクラッシュの後も必要ですか。',
        '送った RequestVote を、図 2 にある 4 つの引数と比べてください。`term` は新しいタームですか。ほかのすべてのノードに届きますか。',
      ],
    },
    'one-vote-a-term': {
      title: '1 つのタームで投票は 1 回だけ（先着順）',
      rule: 'Raft §5.2、図 2「RequestVote RPC」受信側',
      hints: [
        '同じ依頼がネットワークで 2 回届くことがあります。別の候補者の依頼とは、どのフィールドで見分けられますか。',
        '図 2 の「RequestVote RPC」で、受信側の手順 2 を読んでください。`votedFor` がどんな値なら投票できますか。',
        'クラッシュの後も、投票先を覚えている必要があります。投票するたびに `votedFor` を保存していますか。',
      ],
    },
    'up-to-date-log': {
      title: 'ログが自分より古い候補者には投票しない',
      rule: 'Raft §5.4.1、図 2「RequestVote RPC」受信側',
      hints: [
        '§5.4.1 の最後の段落は、2 つのログのどちらが新しいかを定めています。最初に比べる数はどれですか。',
        'ログの長さで決まるのはどんなときですか。長さが関係ないのはどんなときですか。',
        '9 マスの表を作ってください。候補者の最後のタームが自分より小さい・等しい・大きい場合と、最後のインデックスが小さい・等しい・大きい場合です。§5.4.1 と自分のコードからそれぞれ埋めると、どのマスが違いますか。',
      ],
    },
    majority: {
      title: '過半数の票を得た候補者がリーダーになる',
      rule: 'Raft §5.2、図 2「Rules for Candidates」',
      hints: [
        '1、2、3、4、5 ノードのクラスターで、過半数はそれぞれ何票ですか。候補者自身の票も数えてください。',
        '返信は遅れて届くことも、2 回届くこともあります。候補者が無視すべき返信はどれですか。',
        'このタームで賛成したノードを書き出して、`votes` と比べてください。抜けているノードや、2 回数えたノードはありませんか。',
      ],
    },
    'yields-to-the-leader': {
      title: '現在のタームのリーダーに従う',
      rule: 'Raft §5.2、図 2「Rules for Candidates」',
      hints: [
        '候補者が、自分と同じタームのリーダーから AppendEntries を受け取りました。候補者はこのタームでまだ当選できますか。',
        'メッセージのタームと `currentTerm` を比べてください。メッセージのほうが古いとき、ノードはどうしますか。',
        '`role.leader` は現在のタームのリーダーです。いつ設定しますか。`null` になるのはいつですか。',
      ],
    },
    'election-timer': {
      title: '選挙タイマーは正しい出来事で、ランダムなタイムアウトで再開する',
      rule: 'Raft §5.2、図 2「Rules for Followers」',
      hints: [
        '図 2 の「Followers」を読んでください。フォロワーが選挙を始めずに待つのは、どの 2 つの場合ですか。',
        '選挙タイマーを設定・解除する行をすべて書き出してください。それぞれ何が起きたときに実行されますか。それは図 2 に書かれていますか。',
        '出来事ごとに、役割とタイマーを書き出してください。フォロワーと候補者では、ランダムな時間のタイマーがつねに動いていますか。',
      ],
    },
    'survives-crashes': {
      title: 'クラッシュしてもタームと投票先は失われない',
      rule: 'Raft §5.1、§5.2、図 2「Persistent state on all servers」',
      hints: [
        'クラッシュの後に残るのは、保存したデータだけです。図 2 で永続的とされているフィールドはどれですか。',
        '`currentTerm` か `votedFor` を変える行をすべて探してください。同じハンドラーの中で保存していますか。',
        'クラッシュ前の最後のメッセージを見てください。何を約束しましたか。その内容は保存してありましたか。',
      ],
    },
    'elects-and-stays': {
      title: '正常なクラスターは速やかにリーダーを選び、維持する',
      rule: 'Raft §5.2、§5.6',
      hints: [
        '最後の数回の選挙は、どのノードがいつ始めましたか。タイムアウトの幅と、メッセージが届くまでの時間を比べてください。',
        'どのノードも選挙を始めていない場合、どのノードのタイマーが切れるはずでしたか。最後に設定したのはいつですか。',
        '選挙が毎回失敗する場合、ノードが選挙を始める時刻はどれだけ離れていますか。どの程度のばらつきで十分かは §9.3 にあります。',
      ],
    },
    'random-faults': {
      title: '1 つのタームにリーダーは 1 人だけで、障害の後は選挙が再開する',
      rule: 'Election Safety（§5.2）',
      hints: [
        'それぞれのリーダーは、このタームでどの票を受け取りましたか。2 回投票したノードか、過半数なしでリーダーになったノードがあります。',
        'そのノードの動きを追ってください。2 つ目の依頼が届いたとき、何が保存されていましたか。',
        'そのノードの返信を、その時点で保存されていたデータと 1 つずつ比べてください。どこが違いますか。',
      ],
    },
    'pre-vote': {
      title: '任意：Pre-Vote',
      rule: 'Raft 博士論文 §9.6',
      hints: [
        'PreVote は「投票してくれますか」と尋ねるだけです。図 2 のどのフィールドを変えてもよいですか。',
        'Ongaro の博士論文 §9.6「Preventing disruptions when a server rejoins the cluster」を読んでください。ノードが反対するのはどんなときですか。',
        'PreVote のたびに、`currentTerm`、`votedFor`、選挙タイマーを前後で比べてください。どれが変わりましたか。',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...elections, ...votes, ...timer, ...runs, ...preVote },
  events: raftEvents,
};
