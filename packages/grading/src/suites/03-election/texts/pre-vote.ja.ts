/** Mistakes with Pre-Vote, in Japanese. */

import type { MistakesTranslation } from '../../../texts/texts.ts';
import { standing } from '../../raft/texts/ja.ts';
import type { preVote as en, PreVoteReason } from './pre-vote.en.ts';

export const preVote: MistakesTranslation<typeof en> = {
  'no-pre-vote': ({ node, to }) => ({
    found: `${node} の選挙タイマーが切れましたが、${to} に PreVote を送っていません。`,
    expected:
      '選挙のたびに、まずほかのすべてのノードに PreVote を送ります。そうしないと、勝てないノードがタームを上げて、リーダーを妨げます。',
    hint: '`onElectionTimeout` は、毎回 PreVote を送っていますか。',
  }),
  'pre-vote-without-majority': ({ votes, size, ...found }) => ({
    found: `${found.node} は最後に送った PreVote で、ほかの ${size - 1} 台のうち ${votes - 1} 台から賛成を受け取って、${standing(found)}になりました。`,
    expected: `自分を含めて ${size} 票中 ${votes} 票なので、同じタームのまま、ほかの返信を待ちます。`,
    hint: 'PreVote は票と同じように数えます。どの返信を数え、いつ捨てますか。',
  }),
  'pre-vote-majority-ignored': ({ votes, size, ...found }) => ({
    found: `${found.node} は最後に送った PreVote で、ほかの ${size - 1} 台のうち ${votes - 1} 台から賛成を受け取りましたが、${standing(found)}です。`,
    expected: `自分を含めて ${size} 票中 ${votes} 票なので、次のタームで選挙を始めます。`,
    hint: 'PreVote は票と同じように数えます。どの返信を数え、いつ捨てますか。',
  }),
  'pre-vote-despite-leader': (found) => ({
    found: `${found.node} は PreVote を送った後、ハートビートを受け取りました。その後で返信が届くと、${standing(found)}になりました。`,
    expected: 'クラスターにはリーダーがいるので、ノードはこれらの返信を無視し、フォロワーのままです。',
    hint: 'PreVote を送ったことを、ノードはいつ忘れますか。',
  }),
  'pre-vote-changed-state': ({ node, event, field }) => ({
    found: `${node} が${event === 'sent' ? ' PreVote を送った' : ' PreVote に返信した'}ときに、\`${field}\` が変わりました。`,
    expected: `PreVote は問い合わせであって選挙ではないので、\`${field}\` は変わりません。`,
  }),
  'pre-vote-reply': ({ node, candidate, reason }) => {
    const { isYes, because } = preVoteReasons[reason];
    return {
      found: `${candidate} の PreVote に、${node} は賛成し${isYes ? 'ませんでした' : 'ました'}。`,
      expected: `${isYes ? '賛成' : '反対'}します。${because}からです。`,
      hint: '条件を、ステップ 7 のパート 1 と比べてください。',
    };
  },
  'leader-replaced': ({ leader, term, away, now }) => ({
    found: `${leader} がターム ${term} のリーダーでした。${away} の接続がしばらく切れた後、${now.leader} がターム ${now.term} のリーダーになりました。`,
    expected: `過半数のノードにはハートビートがずっと届いていたので、${leader} がリーダーのままです。`,
    hint: '`onPreVote` が反対するのはどんなときですか。',
  }),
};

const preVoteReasons: Record<PreVoteReason, { isYes: boolean; because: string }> = {
  'would-vote': { isYes: true, because: 'ログが十分に新しく、ハートビートも届いていない' },
  'outdated-log': { isYes: false, because: 'このノードのログのほうが新しい' },
  'recent-heartbeat': { isYes: false, because: '少し前にハートビートが届いている' },
  'silent-leader': { isYes: true, because: '選挙タイムアウトの間、ハートビートが届いていない' },
  'is-leader': { isYes: false, because: 'このノードがリーダーだ' },
};
