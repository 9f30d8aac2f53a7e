import type { State } from '@weekend/raft';
import { expect, onTestFinished, test, vi } from 'vitest';
import { LagDetector } from './lag-detector.ts';

const follower = (lastApplied: number, knownCommitIndex: number, leader: string | null = 'n2') =>
  ({ role: { kind: 'follower', leader }, lastApplied, knownCommitIndex }) as State;

test.each([
  ['follows a busy leader', [follower(1, 2), follower(2, 5), follower(7, 9)], 0],
  ['receives no entries for two seconds', [follower(1, 2), follower(1, 2), follower(1, 3), follower(3, 3)], 2],
  ['has lost its leader', [follower(1, 1), follower(1, 1, null)], 1],
  ['runs no handlers', [follower(1, 1), undefined], 1],
])('a node that %s', (_what, states, count) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const onLag = vi.fn();
  const detector = new LagDetector(onLag);
  for (const state of states) {
    if (state) detector.onTurns(state);
    vi.advanceTimersByTime(1_000);
  }
  detector.close();
  expect([onLag.mock.calls.length, vi.getTimerCount()]).toEqual([count, 0]);
});
