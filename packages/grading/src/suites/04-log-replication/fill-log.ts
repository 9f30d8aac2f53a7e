/** Gives a leader a long log quickly. */
import type { State } from '@weekend/raft';
import { CorrectFollower } from './correct-followers.ts';
import { logOf } from './entries.ts';
import { LeaderChecker, type LeaderRule } from './leader-checker.ts';
import { createRequest } from './recording-client.ts';
import { makeLeader, type TestNodes } from './test-nodes.ts';

/** `fillLog` stops when `onCommand` has saved and sent this many characters. Some stages save or send the whole log each time. */
const maxEffectsSize = 3_000_000;

/**
 * Appends up to `count` entries. To save time, only the first and the last go through `onCommand`, unless this handler changes data of its
 * own, such as a counter. The messages of the other calls are then lost.
 */
export function fillLog(leader: LeaderChecker, count: number): void {
  const { node } = leader;
  const { state } = node;
  const before = formatOtherData(state);
  leader.asks();
  if (formatOtherData(state) === before) state.log.push(...logOf(Array(count - 2).fill(state.currentTerm)));
  else
    for (let i = 2, size = 0; i < count && size < maxEffectsSize; i++)
      size += JSON.stringify(node.hearsWithoutEffects('c1', createRequest(`${i}`))).length;
  node.disk.log = [...state.log];
  leader.asks();
}

function formatOtherData(state: State): string {
  const role = { ...state.role, nextIndex: undefined, matchIndex: undefined };
  return JSON.stringify({ ...state, role, log: undefined, resultOfOnCommand: undefined });
}

/** Returns the leader of two nodes that have restarted with a log that is due for a snapshot. Its `commitIndex` is 0. */
export function leaderAfterRestart(testNodes: TestNodes, rule: LeaderRule): LeaderChecker {
  const n1 = testNodes.follower(['n1', 'n2'], { term: 3 });
  // Sets the log after the start, which would copy it three times.
  const log = logOf(Array(n1.state.compactAfter + 1).fill(1));
  for (const holder of [n1.state, n1.disk]) holder.log = [...log];
  makeLeader(n1);
  return new LeaderChecker(n1, [new CorrectFollower('n2', log)], rule);
}
