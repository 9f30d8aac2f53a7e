import { expect, test } from 'vitest';
import { acknowledgement, heartbeat, testNode } from '../../testing/test-node.ts';
import { knownCommitRules } from './known-commit.ts';

test('a node keeps the highest commit index that the leader of its term has sent', () => {
  const { run, state } = testNode(knownCommitRules);
  run('deliver', 'n2', heartbeat());
  expect(state.knownCommitIndex).toBe(0);
  const outdated = heartbeat({ term: 1, leaderCommit: 9 });
  for (const message of [heartbeat({ leaderCommit: 2 }), heartbeat(), outdated, acknowledgement])
    expect(run('deliver', 'n2', message)).toEqual([['deliver', 'n2', message]]);
  expect(state.knownCommitIndex).toBe(2);
});
