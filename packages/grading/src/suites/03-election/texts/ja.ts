/** All texts of stage 03 in Japanese. */

import type { Translation } from '../../../texts/texts.ts';
import { raftEvents, raftMistakes } from '../../raft/texts/ja.ts';
import { wholeNodeMistakes } from '../../raft/texts/whole-node.ja.ts';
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
        '投票と役割は 1 つのタームのものなので、次のタームではどちらも無効です。また、新しいタームはクラッシュの後も残る必要があります。',
        '`state.currentTerm` を `term` に、`state.votedFor` を `null` に、役割をリーダーのいないフォロワーにします。その後で、タームと投票を保存します。',
      ],
    },
    'stand-for-election': {
      title: 'タイマーが切れたノードは選挙を始める',
      rule: 'Raft §5.2、図 2「Rules for Candidates」',
      hints: [
        '新しい選挙のタームはいくつですか。候補者がすでに持っているのは、どのノードの票ですか。',
        '候補者は新しいタームで自分に投票し、この 2 つはクラッシュの後も残る必要があります。依頼には、その新しいタームを入れます。選挙は失敗することもあるので、タイマーももう一度動かします。',
        'リーダーなら return します。それ以外は、`state.currentTerm` に 1 を足し、`state.votedFor` を `state.me` にして、両方を保存します。次に役割とタイマーを設定し、すべてのピアに依頼を送ります。',
      ],
    },
    'one-vote-a-term': {
      title: 'ノードは投票し、同じタームの 2 台目の候補者は拒否する',
      rule: 'Raft §5.2、図 2「RequestVote RPC」受信側',
      hints: [
        '同じ依頼がネットワークで 2 回届くことがあります。別の候補者の依頼とは、どのフィールドで見分けられますか。',
        'ノードが持つ票は、現在のタームに 1 つだけで、古いタームにはありません。同じ票を同じ候補者にもう一度渡しても、害はありません。',
        '`message.term` が `state.currentTerm` と等しく、`state.votedFor` が `null` か `from` のときだけ投票します。そのとき `state.votedFor` を `from` にして保存します。投票を消すのは、タームが変わるときだけです。',
      ],
    },
    'up-to-date-log': {
      title: 'ログが自分より古い候補者には投票しない',
      rule: 'Raft §5.4.1、図 2「RequestVote RPC」受信側',
      hints: [
        'ステップ 4 の例 A と E を比べてください。どちらも、長いログのほうが負けます。勝つほうのログには何がありますか。',
        '最後のエントリのタームが大きければ、それを作ったリーダーは、より小さいタームで成功した書き込みをすべて持っていました。そのため、タームは長さより優先されます。長さで決まるのは、同じタームで終わるログ同士の場合だけです。',
        '`message.lastLogTerm` が `lastTerm(state.log)` より大きければ、ログの条件を満たします。等しいときは、`message.lastLogIndex` が `lastIndex(state.log)` 以上なら満たします。それ以外は拒否します。',
      ],
    },
    majority: {
      title: '過半数の票を得た候補者がリーダーになる',
      rule: 'Raft §5.2、図 2「Rules for Candidates」',
      hints: [
        '候補者はどの返信を数えましたか。それはすべて、この選挙での、別々のノードからの票でしたか。',
        '返信は、拒否、重複、古いタームの票のこともあります。どれも新しい票ではありません。返信が届かなくても、候補者自身の票は数えます。',
        '自分が候補者であること、賛成票であること、`message.term` が現在のタームであることを確認し、1 つでも満たさなければ return します。`from` は `votes` に 1 回だけ追加します。`votes.length` が `state.peers.length + 1` の半分より多ければリーダーになります。`onElectionTimeout` でも同じ確認をします。',
      ],
    },
    'yields-to-the-leader': {
      title: '現在のタームのリーダーに従う',
      rule: 'Raft §5.2',
      hints: [
        '候補者に、同じタームのリーダーからハートビートが届きました。この候補者は、まだこのタームで当選できますか。',
        '1 つのタームのリーダーは 1 台までなので、そのハートビートが届けば、そのタームの選挙は終わりです。古いタームのハートビートからは、このタームについて何もわかりません。',
        "`onLeaderHeard` では、`term` が `state.currentTerm` より小さいときだけ、何もせずに return します。それ以外は、候補者であっても役割を `{ kind: 'follower', leader }` にし、選挙タイマーをリセットします。",
      ],
    },
    'election-timer': {
      title: '選挙タイマーは正しいイベントで、ランダムなタイムアウトでリセットされる',
      rule: 'Raft §5.2',
      hints: [
        '選挙タイマーを設定または解除している行をすべて書き出してください。どの行も、ステップ 6 の 4 つの場合に当てはまりますか。',
        'フォロワーが待つのは、ほかのノードがリーダーである間と、自分の票でまもなくリーダーになりそうな間です。断った依頼や古いハートビートは、どちらの証拠にもなりません。',
        "選挙を始めるとき、投票するとき、現在のリーダーから連絡が届いたとき、`onNewerTerm` でリーダーだったときに、`world.setTimer('election', electionTimeout.min, electionTimeout.max)` を呼び出します。ほかの呼び出しは削除します。",
      ],
    },
    'survives-crashes': {
      title: 'テストしたクラッシュで、タームと投票先が失われない',
      rule: 'Raft §5.1、§5.2、図 2「Persistent state on all servers」',
      hints: [
        'クラッシュの後、ノードには保存したデータしか残りません。覚えていなければならない 2 つのフィールドはどれですか。',
        'ほかのノードは、このノードのタームと投票を当てにしています。そのため、どちらかを変更するハンドラーは、必ず保存もします。',
        '`onNewerTerm`、`onElectionTimeout`、`onRequestVote` で、`currentTerm` と `votedFor` を `world.save` で保存します。この呼び出しは、値を変更する行の後に置きます。',
      ],
    },
    'elects-and-stays': {
      title: '正常なクラスターは速やかにリーダーを選び、維持する',
      rule: 'Raft §5.2、§5.6',
      hints: [
        '最後の数回の選挙は、どのノードがいつ始めましたか。どのノードも始めていない場合、どのタイマーが切れるはずでしたか。',
        'タイムアウトがランダムなら、たいてい 1 つのノードが先に選挙を始めます。その後は、そのハートビートで、ほかのタイマーが切れないようにする必要があります。選挙が失敗した後も、タイマーは動いている必要があります。',
        '待ち時間がランダムになるよう、どの `world.setTimer` にも `electionTimeout.min` と `electionTimeout.max` の両方を渡します。タイマーは `onElectionTimeout` と `onLeaderHeard` で設定します。',
      ],
    },
    'random-faults': {
      title: 'ランダムな実行で、1 つのタームのリーダーは 1 台までで、選挙が再開する',
      rule: 'Election Safety（§5.2）',
      hints: [
        'それぞれのリーダーは、このタームでどの票を受け取りましたか。リーダーがいない場合、タイマーが動いていないのはどのノードですか。',
        '1 つのタームにリーダーが 2 台できるのは、2 回投票したノードか、誤って数えた票があるときです。こうした誤りは、たいていクラッシュや遅れた返信で表に出ます。',
        '投票は返信の前に保存し、消すのは新しいタームに入るときだけにします。票は現在のタームのものを、1 ノードにつき 1 回だけ数えます。リーダーが選ばれないときは、フォロワーに戻るリーダーのタイマーをリセットします。',
      ],
    },
    'pre-vote': {
      title: '任意：Pre-Vote',
      rule: 'Raft 博士論文 §9.6',
      hints: [
        'PreVote は「私に投票してくれますか」と尋ねるだけです。`state` のどのフィールドなら変更してよいですか。',
        'ノードは、投票するときと同じ基準で答えますが、何も約束しません。リーダーと過半数が互いに通信できる間、選挙は不要です。そのフォロワーは拒否し、リーダーのメッセージを受け取ったノードは数えるのをやめます。',
        '`onPreVote` では返信だけを行います。タームやログが古い相手は拒否し、自分がリーダーのときや、リーダーのメッセージから `electionTimeout.min` が経っていないときも拒否します。タイムアウトのたびにタイマーをリセットし、数え直します。現在のタームの賛成を、1 ノードにつき 1 回数えます。現在のリーダーのハートビートと、より新しいタームでは、数えた分を捨てます。選挙を始めるのは、過半数が賛成したときだけです。',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...wholeNodeMistakes, ...elections, ...votes, ...timer, ...runs, ...preVote },
  events: raftEvents,
};
