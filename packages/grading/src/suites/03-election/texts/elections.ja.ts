/** Mistakes with elections and leaders, in Japanese. */

import { list } from '../../../texts/japanese.ts';
import type { MistakesTranslation } from '../../../texts/texts.ts';
import { standing } from '../../raft/texts/ja.ts';
import type { elections as en, LeaderEvent } from './elections.en.ts';

export const elections: MistakesTranslation<typeof en> = {
  'term-not-updated': ({ node, newer, term }) => ({
    found: `${node} はターム ${newer} のメッセージを受け取りましたが、\`currentTerm\` は ${term} です。`,
    expected: `ノードは見た中で最も新しいタームに移るので、\`currentTerm\` は ${newer} になります。`,
    hint: '`onNewerTerm` は、どの場合にも `state.currentTerm` を `term` にしていますか。',
  }),
  'not-follower': ({ newer, ...found }) => ({
    found: `${found.node} はターム ${newer} のメッセージを受け取りましたが、${standing(found)}です。`,
    expected: `${found.node} はターム ${newer} のフォロワーになります。古いタームの役割は、もう有効ではないからです。`,
    hint: '`onNewerTerm` は、元の役割に関係なく、どのノードもフォロワーにしていますか。',
    instead: `${found.node} がフォロワーになる`,
  }),
  'old-vote-kept': ({ node, term, votedFor }) => ({
    found: `${node} はターム ${term} に移りましたが、\`votedFor\` が ${votedFor} のままです。`,
    expected: '投票は古いタームのものなので、`votedFor` は null になります。',
    hint: 'タームが変わると、`votedFor` はどうなりますか。',
  }),
  'old-vote-saved': ({ node, term, votedFor }) => ({
    found: `${node} はターム ${term} を保存しましたが、保存された \`votedFor\` は ${votedFor} のままです。`,
    expected: '新しいタームと一緒に `votedFor` null を保存します。そうしないと、クラッシュの後で古い投票が戻ります。',
    hint: '先に `votedFor` を `null` にしてから、`world.save` に渡していますか。',
  }),
  'unknown-leader': ({ node, leader, term }) => ({
    found: `${node} のターム ${term} の \`role.leader\` は ${leader} ですが、このタームのハートビートはまだ届いていません。`,
    expected: 'そのタームのリーダーがわかるまで、`role.leader` は null です。',
    hint: '`role.leader` は現在のタームのリーダーです。いつ設定しますか。`null` になるのはいつですか。',
  }),
  'term-not-saved': ({ node, term, saved }) => ({
    found: `${node} はターム ${term} に移りましたが、${saved === null ? 'タームが保存されていません' : `保存されているタームは ${saved} です`}。`,
    expected: 'クラッシュで元に戻らないように、新しいタームを保存します。',
    hint: 'ハンドラーは、タームと投票を変更した後に `world.save` を呼び出していますか。',
  }),
  'no-timer': (found) => ({
    found: `${found.node} は${standing(found)}ですが、選挙タイマーが動いていません。`,
    expected: '次の選挙を始められるのはタイマーだけなので、タイマーは動いています。',
    hint:
      found.role === 'candidate'
        ? 'タイマーは 1 回だけ切れます。`onElectionTimeout` は毎回設定し直していますか。'
        : '元の役割がリーダーのとき、`onNewerTerm` はタイマーを設定していますか。役割は、置き換える前に確認します。ほかのコードがタイマーを止めていませんか。',
  }),
  'no-election': ({ node, times, term }) => ({
    found: `${node} はターム ${term} にいました。その後、選挙タイマーが ${times} 回切れましたが、新しいタームで選挙を始めませんでした。`,
    expected: `タイマーが切れると、${node} はターム ${term + 1} の候補者になります。新しい選挙がないと、クラスターはリーダーがいないままになることがあります。`,
    hint: '`onElectionTimeout` は、フォロワーでも候補者でも、タームを上げて役割を設定していますか。すぐに return するのはリーダーだけです。',
  }),
  'not-candidate': (found) => ({
    found: `${found.node} は選挙を始め、自分の票しかありませんが、${standing(found)}になっています。`,
    expected: `まだ過半数の票がないので、${found.node} は候補者です。`,
    hint:
      found.role === 'leader'
        ? 'このノードをリーダーにしているのはどの行ですか。リーダーには、全ノードの半分より多い票が必要です。'
        : '`onElectionTimeout` は、ノードを候補者にしていますか。',
  }),
  'no-own-vote': ({ node, term, votedFor }) => ({
    found: `${node} はターム ${term} の候補者ですが、\`votedFor\` は ${votedFor} です。`,
    expected: `候補者は自分に投票するので、\`votedFor\` は ${node} になります。`,
  }),
  'nodes-not-asked': ({ node, term, missing }) => ({
    found: `${node} はターム ${term} で選挙を始めましたが、${list(missing)} に RequestVote を送っていません。`,
    expected: 'ほかのすべてのノードに RequestVote を送ります。どのノードの票も必要になりうるからです。',
    hint: '`state.peers` には、ほかのすべてのノードが入っています。依頼をどのノードに送っていますか。',
  }),
  'asked-itself': ({ node }) => ({
    found: `${node} は選挙を始め、自分自身に RequestVote を送りました。`,
    expected: '依頼はほかのノードだけに送ります。自分の票にメッセージは要りません。',
    hint: '依頼をどのノードに送っていますか。',
  }),
  'wrong-request': ({ node, to, kind, field, found, expected }) => ({
    found: `${node} が ${to} に送った ${kind} の \`${field}\` は ${found} です。`,
    expected: `\`${field}\` は ${expected}${field in requestFields ? `（${requestFields[field]}）` : ''}です。`,
    hint: `\`${field}\` を、課題のステップ 2 の例と比べてください。${kind === 'RequestVote' && field === 'term' && found < expected ? 'メッセージを作る前に、`state.currentTerm` を増やしていますか。' : ''}`,
    instead: `\`${field}\` は ${expected}`,
  }),
  'majority-ignored': ({ votes, size, votedIn, ...found }) => ({
    found: `${found.node} はターム ${votedIn} で、自分の票を含めて ${size} 票のうち ${votes} 票を得ましたが、${standing(found)}です。`,
    expected:
      size === 1
        ? '1 ノードのクラスターでは自分の票だけで過半数なので、リーダーになります。'
        : `${votes} 票で過半数なので、リーダーになります。`,
    hint:
      found.role === 'candidate' && found.term === votedIn
        ? size === 1
          ? 'ノードが 1 つなら、返信は届きません。`onElectionTimeout` で票を数えていますか。1 票で過半数になる数え方ですか。'
          : 'それぞれの返信の後、`votes` には何が入っていますか。その後で過半数かどうかを確認していますか。何票を必要としていますか。'
        : '候補者は、まだ勝てる選挙をやめました。印の付いたイベントで役割やタームが変わるのはなぜですか。',
  }),
  'leader-too-early': ({ node, term, votes, size, needed, hasGrown }) => ({
    found: `${hasGrown ? 'この選挙の前に、`state.peers` に 2 つのノードが加わりました。' : ''}${node} はターム ${term} で、自分の票を含めて ${size} 票のうち ${votes} 票しか得ていませんが、リーダーになりました。`,
    expected: `過半数には、このタームで別々のノードからの ${needed} 票が必要なので、まだリーダーではありません。`,
    hint: 'あなたのコードはどの票を数え、何票を必要としていますか。過半数とは、全ノードの半分より多い数です。',
  }),
  'asked-after-refusal': ({ node, refusals, requests }) => ({
    found: `${node} は ${refusals} 回拒否され、すぐにまた投票依頼を ${requests} 通送りました。`,
    expected: '候補者は、拒否に新しい依頼で応じません。そうしないと、依頼と拒否がいつまでも続きます。',
    hint: '`onRequestVoteReply` は何を送っていますか。',
  }),
  'late-votes-counted': ({ old, ...found }) => ({
    found: `${found.node} はターム ${old} の選挙をやめました。その後、そのタームの票が遅れて届くと、${standing(found)}になりました。`,
    expected: `${found.node} は遅れた票を無視し、ターム ${old + 1} のフォロワーのままです。`,
    hint: 'これらは、どの選挙の票ですか。`onRequestVoteReply` は、票を数える前に何を確認していますか。',
  }),
  'won-again': ({ node, messages }) => ({
    found: `${node} がリーダーになった後でもう 1 票届くと、メッセージをさらに ${messages} 通送りました。`,
    expected: `選挙は終わっているので、${node} はこの票を無視します。`,
    hint: 'この票が届いたとき、ノードの役割は何ですか。`onRequestVoteReply` は、票を数える前に何を確認していますか。',
  }),
  'leader-stepped-down': ({ led, event, ...found }) => ({
    found: `${found.node} はターム ${led} のリーダーでした。${leaderEvents[event]}、${standing(found)}になりました。`,
    expected: `より新しいタームを見ていないので、${found.node} はターム ${led} のリーダーのままです。`,
    hint: '印の付いたイベントのハンドラーは、ノードがリーダーのときに何をしますか。',
  }),
  'candidate-gave-up': ({ stood, ...found }) => ({
    found: `${found.node} はターム ${stood} の候補者でした。古いタームのハートビートが届くと、${standing(found)}になりました。`,
    expected: `${found.node} は古いリーダーを無視し、候補者のままです。`,
    hint: 'メッセージのタームと `currentTerm` を比べてください。メッセージのほうが古いとき、ノードはどうしますか。',
  }),
  'leader-not-followed': ({ leader, led, late, ...found }) => ({
    found: `${leader} がターム ${led} のリーダーとして ${found.node} にハートビートを送りましたが、${late ? `別のノードから ${late} が遅れて届いた後、` : ''}${found.node} は${standing(found)}です。`,
    expected: `ターム ${led} にはすでにリーダーがいるので、${found.node} はこのタームのフォロワーです。`,
    ...(late && { hint: '印の付いたイベントで役割やタームが変わるのはなぜですか。' }),
  }),
  'wrong-leader': ({ node, leader, term, found }) => ({
    found: `${leader} がターム ${term} のリーダーとして ${node} にハートビートを送りましたが、\`role.leader\` は ${found} です。`,
    expected: `\`role.leader\` は、現在のタームのリーダーである ${leader} です。クライアントは、このフィールドを通じてリーダーを見つけます。`,
    hint: '`role.leader` は現在のタームのリーダーです。いつ設定しますか。`null` になるのはいつですか。',
  }),
};

const requestFields: Record<string, string> = {
  term: '送信者の現在のターム',
  candidateId: '送信者の名前',
  lastLogIndex: '送信者のログの最後のインデックス。空なら 0',
  lastLogTerm: '送信者のログの最後のエントリのターム。空なら 0',
};

const leaderEvents: Record<LeaderEvent, string> = {
  timer: '選挙タイマーが切れると',
  'late-replies': '投票依頼への返信が遅れて届くと',
  'vote-request': '同じタームの候補者から投票を依頼されると',
  'old-heartbeat': '古いタームのハートビートが届くと',
  'pre-vote': 'PreVote が届くと',
};
