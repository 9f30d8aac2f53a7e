import { expect, test } from 'vitest';
import { acknowledgement, heartbeat } from '../test/test-node.ts';
import { earlySends } from './deploy.ts';

test('only entries leave before the leader has saved them, and with no higher commit index than the durable one', () => {
  const limit = (leaderCommit: number, durable: Record<string, number>) =>
    earlySends.limit(heartbeat({ leaderCommit }), durable);
  expect([limit(5, { commitIndex: 3 }), limit(2, { commitIndex: 3 }), limit(5, {})]).toEqual(
    [3, 2, 0].map((leaderCommit) => heartbeat({ leaderCommit })),
  );
  expect([earlySends.limit(acknowledgement, {}), earlySends.fields]).toEqual([undefined, ['log']]);
});
