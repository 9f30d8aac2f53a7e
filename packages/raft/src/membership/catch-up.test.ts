import { expect, test } from 'vitest';
import { acknowledgement, heartbeat, logOf } from '../../testing/test-node.ts';
import { bootedState } from '../state.ts';
import { onCatchUpReply, sendCatchUp } from './catch-up.ts';

/** Runs `act` on a leader of term 2 with 2,000 entries. Returns both indexes of n4, and the effects. */
function run(next: number, stored: number, act: typeof sendCatchUp) {
  const role = { kind: 'leader' as const, nextIndex: { n4: next }, matchIndex: { n4: stored } };
  const log = logOf(1, 1, ...Array(1_998).fill(2));
  const state = { ...bootedState('n1', ['n4'], { currentTerm: 2, log }), role, commitIndex: 1 };
  const effects: unknown[] = [];
  const record = (...values: unknown[]) => effects.push(values);
  act(state, 'n4', { send: record, setTimer: record } as never);
  expect(state.commitIndex).toBe(1);
  return [role.nextIndex.n4, role.matchIndex.n4, ...effects];
}

test.each([
  [0, 2],
  [1, 1_002],
])('with %d matching entries, the message after one of 1,000 entries starts at %d', (stored, next) => {
  const entries = logOf(1, ...Array(999).fill(2));
  const message = heartbeat({ leaderId: 'n1', prevLogIndex: 1, prevLogTerm: 1, entries, leaderCommit: 1 });
  expect(run(2, stored, sendCatchUp)).toEqual([next, stored, ['n4', message]]);
});

const atOnce = ['heartbeat', 0];
const refusal = (index?: number) => ({ success: false, ...(index !== undefined && { conflict: { term: 1, index } }) });

test.each([
  ['a reply of an older term', 9, 5, { term: 1, matchIndex: 8 }, [9, 5]],
  ['a late success', 9, 5, { matchIndex: 4 }, [9, 5]],
  ['a repeated success', 9, 5, { matchIndex: 5 }, [9, 5]],
  ['a success while more entries are on their way', 2_001, 5, { matchIndex: 6 }, [2_001, 6]],
  ['a success that leaves an entry to send', 9, 0, { matchIndex: 1_999 }, [2_000, 1_999, atOnce]],
  ['a success for the whole log', 9, 0, { matchIndex: 2_000 }, [2_001, 2_000]],
  ['a refusal at the start of the log', 1, 0, refusal(), [1, 0]],
  ['a refusal after a success', 1_900, 1, refusal(), [2, 1]],
  ['a late refusal', 6, 5, refusal(1), [6, 5]],
  ['the first refusal', 2_001, 0, refusal(), [2_000, 0, atOnce]],
  ['a refusal 100 entries before the end', 1_901, 0, refusal(), [1_801, 0, atOnce]],
  ['a hint', 2_001, 0, refusal(7), [7, 0, atOnce]],
  ['a hint that would repeat the message', 2_001, 0, refusal(2_001), [2_000, 0, atOnce]],
  ['a hint before the first entry', 2_001, 0, refusal(0), [1, 0, atOnce]],
])('handles %s', (_, next, stored, fields, expected) => {
  const reply = { ...acknowledgement, ...fields } as never;
  expect(run(next, stored, (state, from, world) => onCatchUpReply(state, from, reply, world))).toEqual(expected);
});
