/** Mistakes with votes, in Japanese. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import { type votes as en, isShorter, type Logs, type WhyRefuse } from './votes.en.ts';

export const votes: MistakesTranslation<typeof en> = {
  'vote-not-granted': ({ node, candidate, term, reply, reason, refused }) => ({
    found: `${refused ? `${node} はターム ${term} で ${refused} を拒否しましたが、${refused} への投票を記録しています。その後、` : ''}${candidate} がターム ${term} で投票を依頼したところ、${node} は${reply === 'refused' ? '拒否しました' : '返信しませんでした'}。`,
    expected: `${node} は賛成します。このタームでは、まだどの候補者にも賛成していないからです。${!refused && reason.logs?.voter.lastLogIndex ? `${candidate} のログの新しさも十分です。${compareLogs(reason.logs, node, candidate)}${isShorter(reason.logs) ? '長さまで条件にすると、どちらかのログが変わるまで、この 2 ノードは互いを拒否し続けます。' : ''}` : ''}`,
    hint:
      reply === 'none'
        ? `この依頼に返信せずに終わる経路はどれですか。${reason.logs?.voter.lastLogIndex ? '' : equalTerms}`
        : refused
          ? storedVoteHint
          : `\`onRequestVote\` は、どんな値を比べていますか。返信の \`voteGranted\` が false になるのはなぜですか。${reason.logs?.voter.lastLogIndex ? '' : equalTerms}`,
    instead: `${node} が投票する`,
  }),
  'repeated-request-refused': ({ node, candidate, term }) => ({
    found: `${node} はターム ${term} で ${candidate} に投票しましたが、同じ依頼がもう一度届いたときには賛成しませんでした。`,
    expected: 'もう一度賛成します。今のコードも安全ですが、返信が失われると、候補者はこの票を得られません。',
  }),
  'refusal-not-sent': ({ node, candidate, term }) => ({
    found: `${node} はターム ${term} ですでに投票していて、${candidate} の依頼に返信しませんでした。`,
    expected:
      '`voteGranted: false` を返信します。今のコードも安全ですが、候補者は、この拒否とメッセージの消失を区別できません。',
  }),
  'vote-granted': ({ node, candidate, term, reason }) => ({
    found: `${candidate} がターム ${term} で投票を依頼したところ、${node} は賛成しました。`,
    expected: `${node} は拒否します。${whyRefuse(reason, node, candidate, term)}`,
    hint: refusalHints[reason.kind],
    instead: `${node} が拒否する`,
  }),
  'vote-not-saved': ({ node, candidate, term, saved }) => ({
    found: `${node} はターム ${term} で${candidate === node ? '自分' : ` ${candidate} `}に投票しました。しかし、ディスク上の ${saved.term === term ? '' : `\`currentTerm\` は ${saved.term}、`}\`votedFor\` は ${saved.votedFor} です。`,
    expected: `投票したハンドラーの中で、\`currentTerm\` ${term} と \`votedFor\` ${candidate} を保存します。${saved.term === term && saved.votedFor === node ? '' : `そうしないと、${node} はクラッシュの後でもう一度投票できてしまいます。`}`,
    hint:
      saved.term === term && saved.votedFor === node
        ? '`votedFor` には、どの名前を入れていますか。'
        : `\`state\` を変更する行の後で、${saved.term === term ? '' : 'タームと'}投票先を \`world.save\` に渡していますか。`,
  }),
  'refused-but-saved': ({ node, candidate }) => ({
    found: `${node} は ${candidate} を拒否しましたが、${candidate} への投票を保存しました。`,
    expected: '拒否したときは、保存された投票先を変えません。',
    hint: storedVoteHint,
  }),
  'two-replies': ({ node, candidate }) => ({
    found: `${node} は ${candidate} の 1 つの投票依頼に、賛成と拒否の両方を返しました。`,
    expected: '1 つの依頼への返信は 1 つです。返信が 2 つあると、内容が食い違うことがあります。',
    hint: 'ハンドラーは `world.send` の後も続きます。`return` か `else` が抜けていませんか。',
  }),
  'reply-to-wrong-node': ({ node, candidate, to }) => ({
    found: `${candidate} が投票を依頼しましたが、${node} は ${to} に返信しました。`,
    expected: `${candidate} に返信します。`,
    hint: '`world.send` に渡している宛先はどれですか。',
  }),
  'reply-with-wrong-term': ({ node, to, term, current }) => ({
    found: `${node} は ${to} にターム ${term} で返信しましたが、現在のタームは ${current} です。`,
    expected: `返信には、送信するノードの現在のターム ${current} を入れます。`,
    hint: '返信にどのタームを入れていますか。',
    instead: `返信のタームは ${current}`,
  }),
  'second-vote': ({ node, term, first, second }) => ({
    found: `${node} はターム ${term} で ${first} に投票した後、${second === node ? '自分' : `${second} `}にも投票しました。`,
    expected: '1 つのタームで投票は 1 回だけです。',
    rule: 'Raft §5.2：1 つのタームで投票は 1 回だけ',
    hint: '2 回の投票の間に、`votedFor` はどうなりましたか。',
  }),
};

function whyRefuse(reason: WhyRefuse, node: string, candidate: string, term: number): string {
  switch (reason.kind) {
    case 'old-term':
      return `すでにターム ${reason.current} を知っていて、ターム ${term} はそれより古いからです。`;
    case 'already-voted':
      return `${reason.beforeCrash ? 'クラッシュの前に、' : ''}このタームですでに ${reason.votedFor} に投票しているからです。`;
    case 'outdated-log':
      return `自分のログのほうが新しいからです。${compareLogs(reason.logs, node, candidate)}`;
    default:
      return reason satisfies never;
  }
}

const equalTerms =
  '依頼のタームが新しかった場合、`onNewerTerm` がすでに `state.currentTerm` を `message.term` と同じ値にしています。';
const storedVoteHint = 'すべての条件を確認する前や、拒否した後に、`votedFor` を変えていませんか。';

const refusalHints: Record<WhyRefuse['kind'], string> = {
  'old-term': '`message.term` が `state.currentTerm` より小さいとき、コードはどうしますか。',
  'already-voted': 'この依頼が届いたとき、`votedFor` の値は何ですか。そのとき、コードは拒否しますか。',
  'outdated-log': '最後のエントリのどの数を、どの順で比べていますか。その結果で返信が決まりますか。',
};

function compareLogs({ candidate: theirs, voter: own }: Logs, node: string, candidate: string): string {
  if (theirs.lastLogIndex === 0) return `${candidate} のログは空で、${node} のログは空ではありません。`;
  return theirs.lastLogTerm === own.lastLogTerm
    ? `どちらのログもターム ${own.lastLogTerm} で終わるので、最後のインデックスで決まります。${candidate} は ${theirs.lastLogIndex}、${node} は ${own.lastLogIndex} です。`
    : `最後のエントリのタームで決まります。${candidate} は ${theirs.lastLogTerm}、${node} は ${own.lastLogTerm} です。`;
}
