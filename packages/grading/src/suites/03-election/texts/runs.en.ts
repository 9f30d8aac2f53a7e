/** Mistakes with crashes and random runs, in English. */

import { list } from '../../../texts/english.ts';
import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import { type Standing, standing } from '../../raft/texts/en.ts';

export const runs = {
  'term-lost': ({ node, before, after }: { node: string; before: number; after: number }) => ({
    found: `${node} crashed in term ${before} and restarted in term ${after}.`,
    expected: `${node} restarts in term ${before}, because it had already sent messages in that term.`,
  }),
  'no-leader': ({ ms, nodes, closest, timeouts }: NoLeader) => ({
    found: `The cluster ran for ${ms / 1000} seconds. ${closestMoment(closest)} At the end, ${standings(nodes)}.`,
    expected: `one node wins an election, and all other nodes follow it. The test waits for ${timeouts} election timeouts.`,
    rule: liveness,
  }),
  'leader-lost': ({ leader, term, heartbeats, nodes }: LeaderLost) => ({
    found: `${leader} was the leader of term ${term} in a healthy cluster. This changed within ${heartbeats} heartbeats: ${standings(nodes)}.`,
    expected: `${leader} stays the leader, because its heartbeats reach the other nodes.`,
    rule: liveness,
  }),
  'too-many-steps': ({ steps, ms }: { steps: number; ms: number }) => ({
    found: `The cluster took ${steps} steps within ${ms} ms.`,
    expected: 'an election needs only a few messages per node.',
    rule: liveness,
  }),
  'outdated-leader': ({ node, term, ahead }: { node: string; term: number; ahead: string[] }) => ({
    found: `${node} is the leader of term ${term}, but the log is more up to date on ${list(ahead)}.`,
    expected: `${node} cannot win, because these nodes must refuse it, and the other nodes are not a majority.`,
    rule: 'Raft §5.4.1: election restriction',
    hint: 'Which number of the last entries does your code compare first?',
    hintsOf: 'up-to-date-log',
  }),
  'term-decreased': ({ node, newer, term, kind }: { node: string; newer: number; term: number; kind: string }) => ({
    found: `${node} had seen term ${newer}. Then ${node} sent the message ${kind} with the older term ${term}.`,
    expected: `the message has at least term ${newer}, because a node moves to the newest term that it has seen.`,
    rule: 'Raft §5.1: terms only increase',
    hint: 'Which of your handlers saw the newer term? What did it do with `currentTerm`?',
  }),
} satisfies MistakeTexts;

const liveness = 'Raft §5.2, §5.6: the cluster elects a leader and keeps it';

/** The moment at which the largest number of nodes followed the same leader. */
type ClosestMoment = Values<'leader', 'ms' | 'term'> & { followers: string[] };

export type NoLeader = Values<never, 'ms' | 'timeouts'> & { nodes: Standing[]; closest: ClosestMoment | null };

type LeaderLost = Values<'leader', 'term' | 'heartbeats'> & { nodes: Standing[] };

function closestMoment(closest: ClosestMoment | null): string {
  if (!closest) return 'No node ever became the leader.';
  const { ms, leader, term, followers } = closest;
  const support = followers.length === 0 ? 'had no followers' : `only ${list(followers)} followed`;
  return `At ${ms} ms, ${leader} was the leader of term ${term}, but ${support}.`;
}

const standings = (nodes: readonly Standing[]): string =>
  list(nodes.map((each) => `${each.node} is ${standing(each)}`));
