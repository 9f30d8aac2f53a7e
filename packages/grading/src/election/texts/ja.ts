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
        'より新しいタームを知ると、`state` の 3 つのフィールドが変わります。`onNewerTerm` はそのうちどれを設定していますか。',
        '投票はタームごとのものです。タームが変わると、`votedFor` はどうなりますか。',
        '`state.currentTerm` を `term` に、`state.votedFor` を `null` に、役割をリーダーのいないフォロワーにします。その後で、タームと投票を保存します。',
      ],
    },
    'stand-for-election': {
      title: 'タイマーが切れたノードは選挙を始める',
      rule: 'Raft §5.2、図 2「Rules for Candidates」',
      hints: [
        '新しい候補者は、ターム、投票、役割を変更します。さらに保存し、タイマーを再設定し、投票を依頼します。ハンドラーはそのうちどれを行っていますか。',
        '候補者は自分に投票します。どの 2 つのフィールドが変わりますか。それはクラッシュの後も必要ですか。',
        'まず `state.currentTerm` に 1 を足し、`state.votedFor` を `state.me` にして、両方を保存します。次に役割とタイマーを設定し、すべてのピアに依頼を送ります。',
      ],
    },
    'one-vote-a-term': {
      title: 'どう依頼されても、1 つのタームに 2 つのリーダーを作らない',
      rule: 'Raft §5.2、図 2「RequestVote RPC」受信側',
      hints: [
        '同じ依頼がネットワークで 2 回届くことがあります。別の候補者の依頼とは、どのフィールドで見分けられますか。',
        '投票には、タームが正しいことと、票が残っていることが必要です。`from` に投票できる `state.votedFor` の値は、どの 2 つですか。',
        '`message.term` が `state.currentTerm` と等しく、`state.votedFor` が `null` か `from` のときだけ投票します。そのとき `state.votedFor` を `from` にして保存します。投票を消すのは、タームが変わるときだけです。',
      ],
    },
    'up-to-date-log': {
      title: 'ログが自分より古い候補者には投票しない',
      rule: 'Raft §5.4.1、図 2「RequestVote RPC」受信側',
      hints: [
        'ステップ 4 の例 A と E を比べてください。どちらも、長いログのほうが負けます。勝つほうのログには何がありますか。',
        'ログの長さで決まるのはどんなときですか。長さが関係ないのはどんなときですか。',
        '`message.lastLogTerm` が `lastTerm(state.log)` より大きければ、ログの条件を満たします。等しいときは、`message.lastLogIndex` が `lastIndex(state.log)` 以上なら満たします。それ以外は拒否します。',
      ],
    },
    majority: {
      title: '過半数の票を得た候補者がリーダーになる',
      rule: 'Raft §5.2、図 2「Rules for Candidates」',
      hints: [
        '1、2、3、4、5 ノードのクラスターで、過半数はそれぞれ何票ですか。候補者自身の票も数えてください。',
        '返信は遅れて届くことも、2 回届くこともあります。候補者が無視すべき返信はどれですか。',
        'ノードが候補者で、賛成票で、`message.term` が現在のタームのとき以外は戻ります。`from` は `votes` に 1 回だけ追加します。`votes.length` が `state.peers.length + 1` の半分より多ければリーダーになります。`onElectionTimeout` でも同じ確認をします。',
      ],
    },
    'yields-to-the-leader': {
      title: '現在のタームのリーダーに従う',
      rule: 'Raft §5.2、図 2「Rules for Candidates」',
      hints: [
        '候補者に、同じタームのリーダーからハートビートが届きました。この候補者は、まだこのタームで当選できますか。',
        'メッセージのタームと `currentTerm` を比べてください。メッセージのほうが古いとき、ノードはどうしますか。',
        "`onLeaderHeard` では、`term` が `state.currentTerm` より小さいときだけ戻ります。それ以外は、候補者であっても役割を `{ kind: 'follower', leader }` にし、選挙タイマーを再設定します。",
      ],
    },
    'election-timer': {
      title: '選挙タイマーは正しいイベントで、ランダムなタイムアウトで再開する',
      rule: 'Raft §5.2、図 2「Rules for Followers」',
      hints: [
        'ほかのノードがリーダーである間や、まもなくなりそうな間は、フォロワーは待ちます。それを示す 2 つのイベントは何ですか。',
        '選挙タイマーを設定または解除している行をすべて書き出してください。どの行も、課題のステップ 6 にある 4 つの場合に当てはまりますか。',
        "選挙を始めるとき、投票するとき、現在のリーダーから連絡が届いたとき、`onNewerTerm` でリーダーだったときに、`world.setTimer('election', electionTimeout.min, electionTimeout.max)` を呼び出します。ほかの呼び出しは削除します。",
      ],
    },
    'survives-crashes': {
      title: 'クラッシュしてもタームと投票先は失われない',
      rule: 'Raft §5.1、§5.2、図 2「Persistent state on all servers」',
      hints: [
        'クラッシュの後、ノードには保存したデータしか残りません。覚えていなければならない 2 つのフィールドはどれですか。',
        '`currentTerm` か `votedFor` を変える行をすべて探してください。同じハンドラーの中で保存していますか。',
        '`onNewerTerm`、`onElectionTimeout`、`onRequestVote` で、`currentTerm` と `votedFor` を `world.save` で保存します。この呼び出しは、値を変更する行の後に置きます。',
      ],
    },
    'elects-and-stays': {
      title: '正常なクラスターは速やかにリーダーを選び、維持する',
      rule: 'Raft §5.2、§5.6',
      hints: [
        '最後の数回の選挙は、どのノードがいつ始めましたか。タイムアウトの幅と、メッセージが届くまでの時間を比べてください。',
        'どのノードも選挙を始めていない場合、どのノードのタイマーが切れるはずでしたか。最後に設定したのはいつですか。',
        '待ち時間がランダムになるよう、どの `world.setTimer` にも `electionTimeout.min` と `electionTimeout.max` の両方を渡します。タイマーは `onElectionTimeout` と `onLeaderHeard` で設定します。',
      ],
    },
    'random-faults': {
      title: '1 つのタームにリーダーは 1 人だけで、障害の後は選挙が再開する',
      rule: 'Election Safety（§5.2）',
      hints: [
        'それぞれのリーダーは、このタームでどの票を受け取りましたか。2 回投票したノードか、過半数なしでリーダーになったノードがあります。',
        'そのノードの動きを追ってください。2 つ目の依頼が届いたとき、何が保存されていましたか。',
        '投票は返信の前に保存し、消すのは新しいタームに入るときだけにします。票は現在のタームのものを、1 ノードにつき 1 回だけ数えます。リーダーが選ばれないときは、フォロワーに戻るリーダーのタイマーを再設定します。',
      ],
    },
    'pre-vote': {
      title: '任意：Pre-Vote',
      rule: 'Raft 博士論文 §9.6',
      hints: [
        'PreVote は「私に投票してくれますか」と尋ねるだけです。`state` のどのフィールドなら変更してよいですか。',
        'Ongaro の博士論文 §9.6「Preventing disruptions when a server rejoins the cluster」を読んでください。ノードが反対するのはどんなときですか。',
        '`onPreVote` では返信だけを行います。ログが古い相手は拒否し、自分がリーダーのときやリーダーから連絡がある間も拒否します。返信はタイムアウトのたびに数え直し、過半数が賛成したときだけタームを進めます。',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...elections, ...votes, ...timer, ...runs, ...preVote },
  events: raftEvents,
};
