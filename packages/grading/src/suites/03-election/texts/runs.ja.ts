/** Mistakes with crashes and in random runs, in Japanese. */

import { list } from '../../../texts/japanese.ts';
import type { MistakesTranslation } from '../../../texts/texts.ts';
import type { Standing } from '../../raft/texts/en.ts';
import { standing } from '../../raft/texts/ja.ts';
import type { runs as en, NoLeader } from './runs.en.ts';

export const runs: MistakesTranslation<typeof en> = {
  'term-lost': ({ node, before, after }) => ({
    found: `${node} はターム ${before} でクラッシュし、ターム ${after} で再起動しました。`,
    expected: `すでにターム ${before} でメッセージを送っているので、ターム ${before} で再起動します。`,
  }),
  'no-leader': ({ ms, nodes, closest, timeouts }) => ({
    found: `クラスターを ${ms / 1000} 秒間動かしました。${closestMoment(closest)}最後の状態は、${standings(nodes)}です。`,
    expected: `選挙タイムアウト ${timeouts} 回分の時間のうちに、すべてのノードが 1 台のリーダーに従います。`,
    rule: liveness,
  }),
  'leader-lost': ({ leader, term, heartbeats, nodes }) => ({
    found: `正常なクラスターで ${leader} がターム ${term} のリーダーでしたが、ハートビート ${heartbeats} 回分の時間のうちに変わりました（${standings(nodes)}）。`,
    expected: `ほかのノードにハートビートが届いているので、${leader} がリーダーのままです。`,
    rule: liveness,
  }),
  'too-many-steps': ({ steps, ms }) => ({
    found: `クラスターは ${ms} ms の間に ${steps} 回も動作しました。`,
    expected: '選挙に必要なメッセージは、ノードごとに数通だけです。',
    rule: liveness,
  }),
  'outdated-leader': ({ node, term, ahead }) => ({
    found: `${node} はターム ${term} のリーダーですが、${list(ahead)} のログのほうが新しいです。`,
    expected: `これらのノードは ${node} を拒否する必要があり、残りのノードでは過半数にならないので、${node} は当選できません。`,
    rule: 'Raft §5.4.1：選挙の制限',
    hint: '最後のエントリのどの数を、先に比べていますか。',
  }),
  'term-decreased': ({ node, newer, term, kind }) => ({
    found: `${node} はすでにターム ${newer} を見ていましたが、その後でターム ${term} のメッセージ（${kind}）を送りました。`,
    expected: 'より新しいタームを見たノードはそのタームに移り、古いタームには戻りません。',
    rule: 'Raft §5.1：タームは増えるだけ',
    hint: 'より新しいタームを受け取ったのはどのハンドラーですか。`currentTerm` をどうしましたか。',
  }),
};

const liveness = 'Raft §5.2、§5.6：クラスターはリーダーを選び、維持する';

function closestMoment(closest: NoLeader['closest']): string {
  if (!closest) return 'その間、リーダーは一度もいませんでした。';
  const { ms, leader, term, followers } = closest;
  const who = followers.length === 0 ? 'フォロワーはいませんでした' : `従っていたのは ${list(followers)} だけでした`;
  return `${ms} ms の時点で ${leader} がターム ${term} のリーダーでしたが、${who}。`;
}

const standings = (nodes: readonly Standing[]): string => list(nodes.map((each) => `${each.node} は${standing(each)}`));
