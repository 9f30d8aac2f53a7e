/** Creates scenarios in which one follower receives a list of messages. */

import type { AppendEntries, Index, Term } from '@weekend/raft';
import { three } from '../raft/messages.ts';
import type { Start } from '../raft/test-nodes.ts';
import { entriesBetween, logOf, type Part } from './entries.ts';
import { FollowerChecker, type FollowerRule } from './follower-checker.ts';
import { type ReplicationScenario, withoutHandlerChecks } from './test-nodes.ts';

/** Returns a scenario in which the first of `nodes` starts with this saved state and receives these messages. */
export const receives =
  (rule: FollowerRule, start: Start, messages: readonly AppendEntries[], nodes = three): ReplicationScenario =>
  (testNodes) => {
    const follower = new FollowerChecker(testNodes.follower(nodes, start), rule);
    for (const message of messages) follower.hears(message);
  };

/** Returns a part of a log with entries of these terms. By default, n2 sends it in term 5. */
export const part = (terms: readonly Term[], which: Partial<Part> & Pick<Part, 'prev'>): AppendEntries =>
  entriesBetween(logOf(terms), { term: 5, leader: 'n2', ...which });

const shapes = [
  [],
  [1],
  [1, 1],
  [2],
  [2, 2],
  [1, 1, 1],
  [1, 1, 2],
  [1, 2, 2],
  [1, 1, 1, 1],
  [1, 1, 3, 3],
  [1, 2, 2, 4],
];

/** Creates one scenario for each combination of two short logs, the part that the leader sends, and its commit index. */
export function everyPair(rule: FollowerRule, commits = (_log: readonly Term[]) => [0]): ReplicationScenario[] {
  const messages = (leader: readonly Term[]) =>
    ranges(leader).flatMap((range) => commits(leader).map((commit) => part(leader, { ...range, commit })));
  return shapes.flatMap((log) =>
    shapes
      .filter((leader) => couldMeet(log, leader))
      .flatMap(messages)
      .map((message) => withoutHandlerChecks(receives(rule, { term: 4, log }, [message]))),
  );
}

/**
 * Returns whether two logs can occur in one cluster: if they have an entry with the same index and term, they are equal
 * up to there (Log Matching, §5.3).
 */
function couldMeet(one: readonly Term[], other: readonly Term[]): boolean {
  const same = one.findLastIndex((term, i) => term === other[i]) + 1;
  return one.slice(0, same).every((term, i) => term === other[i]);
}

/** After each index, the leader sends no entries or all of them. */
const ranges = ({ length }: readonly Term[]): { prev: Index; count: number }[] =>
  Array.from({ length: length + 1 }).flatMap((_, prev) =>
    [...new Set([0, length - prev])].map((count) => ({ prev, count })),
  );
