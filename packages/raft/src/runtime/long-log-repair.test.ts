import { expect, test } from 'vitest';
import { acknowledgement, heartbeat, leader, logOf, testNode } from '../../testing/test-node.ts';
import type { AppendEntries } from '../messages.ts';
import type { Rules } from '../rules.ts';
import type { Snapshot } from '../snapshots/snapshot.ts';
import type { State } from '../state.ts';
import { longLogRepairRules } from './long-log-repair.ts';

/** Entries 1 to 1,003 have term 1, and the next three have term 2. */
const log = logOf(...Array.from({ length: 1_003 }, () => 1), 2, 2, 2);

const inner: Partial<Rules> = {
  deliver({ stages, state, world }, from, message) {
    if (message.kind === 'AppendEntries') stages.replication.onAppendEntries(state, from, message, world);
  },
};

function nodeWith(compacted: number, fields: Partial<State> = {}) {
  const snapshot = compacted > 0 ? { snapshot: { lastIndex: compacted } as Snapshot } : {};
  const stages = { replication: { onAppendEntries: () => undefined } };
  return testNode(
    longLogRepairRules,
    { log, currentTerm: 3, commitIndex: 1_001, ...snapshot, ...fields },
    { stages, inner },
  );
}

test.each<[number, Partial<AppendEntries>, object | undefined]>([
  [1_001, { prevLogIndex: 1_006 }, { term: 2, index: 1_004 }],
  [1_001, { prevLogIndex: 1_004, prevLogTerm: 1 }, { term: 2, index: 1_004 }],
  [1_001, { prevLogIndex: 1_003 }, { term: 1, index: 1_002 }],
  [1_001, { prevLogIndex: 1_002 }, { term: 1, index: 1_002 }],
  [1_001, { prevLogIndex: 1_020 }, { term: null, index: 1_007 }],
  [1_001, { prevLogIndex: 1_006, prevLogTerm: 2 }, undefined],
  [1_001, { prevLogIndex: 1_006, term: 2 }, undefined],
  [1_001, { prevLogIndex: 1_001 }, undefined],
  [1_000, { prevLogIndex: 1_006 }, undefined],
  [0, { prevLogIndex: 1_006 }, undefined],
])('a follower with %d compacted entries answers %j itself with the conflict %j', (compacted, fields, conflict) => {
  const message = heartbeat({ term: 3, prevLogTerm: 3, ...fields });
  const refusal = { kind: 'AppendEntriesReply', term: 3, success: false, matchIndex: 0, conflict };
  expect(nodeWith(compacted).run('deliver', 'n2', message)).toEqual([
    ['deliver', 'n2', message],
    ...(conflict ? [['send', 'n2', refusal]] : []),
  ]);
});

test.each([
  [{ term: 1, index: 1 }, 1_004],
  [{ term: 5, index: 1 }, 1_001],
  [{ term: null, index: 1_005 }, 1_005],
])('after the conflict %j, the leader continues at %d', (conflict, index) => {
  const refusal = { ...acknowledgement, success: false, conflict };
  expect(nodeWith(1_001).run('deliver', 'n2', refusal)).toEqual([
    ['deliver', 'n2', { ...refusal, conflict: { term: null, index } }],
  ]);
});

test('other replies pass unchanged. During the transfer of a snapshot, only one that confirms the snapshot does', () => {
  const { run } = nodeWith(1_001, { chunksSent: { n3: { chunk: 0, sentAt: 0, isDone: false } } });
  const passes = (from: string, fields: object): boolean => {
    const reply = { ...acknowledgement, ...fields };
    const effects = run('deliver', from, reply);
    if (effects.length > 0) expect(effects).toEqual([['deliver', from, reply]]);
    return effects.length > 0;
  };
  expect([passes('n2', { success: false }), passes('n2', { conflict: { term: 1, index: 1 } })]).toEqual([true, true]);
  expect([1_000, 1_001].map((matchIndex) => passes('n3', { matchIndex }))).toEqual([false, true]);
  expect(passes('n3', { success: false, matchIndex: 1_001 })).toBe(false);
  expect(passes('n3', { kind: 'ConfirmLeaderReply', term: 3, prevLogIndex: 1_020 })).toBe(true);
});

test.each([
  [1_001, 'heartbeat', 1_001],
  [1_000, 'heartbeat', 5],
  [1_001, 'election', 5],
])('with %d compacted entries, the timer %s raises each nextIndex to %d', (compacted, timer, raised) => {
  const role = { ...leader(), nextIndex: { n2: 5, n3: 1_005 } };
  expect(nodeWith(compacted, { role }).run('fire', timer)).toEqual([['fire', timer]]);
  expect(role.nextIndex).toEqual({ n2: raised, n3: 1_005 });
  expect(nodeWith(compacted, { role: { kind: 'follower', leader: null } }).run('fire', timer)).toHaveLength(1);
});
