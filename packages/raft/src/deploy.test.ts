import { expect, test } from 'vitest';
import { acknowledgement, heartbeat, logOf, membersOf, withMembers } from '../testing/test-node.ts';
import { describe, earlySends, isEmpty, knownMembers } from './deploy.ts';
import { bootedState, type State } from './state.ts';

test('only entries leave before the leader has saved them, and with no higher commit index than the durable one', () => {
  const limit = (leaderCommit: number, durable: Record<string, number>) =>
    earlySends.limit(heartbeat({ leaderCommit }), durable);
  expect([limit(5, { commitIndex: 3 }), limit(2, { commitIndex: 3 }), limit(5, {})]).toEqual(
    [3, 2, 0].map((leaderCommit) => heartbeat({ leaderCommit })),
  );
  expect([earlySends.limit(acknowledgement, {}), earlySends.fields]).toEqual([undefined, ['log']]);
});

test('a configuration waits for the disk of the leader', () => {
  const change = { term: 2, command: { kind: 'no-op', members: membersOf(['n1']) } } as const;
  expect(earlySends.limit(heartbeat({ entries: [change, ...logOf(2)] }), {})).toBeUndefined();
  expect(earlySends.limit(heartbeat({ entries: logOf(2) }), {})).toBeDefined();
});

test('a node is empty until it stores a write, a command for locks, or a snapshot', () => {
  const withFields = (fields: object): State => ({ ...bootedState('n1', [], {}), ...fields });
  const commands = [{ kind: 'no-op' }, { kind: 'no-op', members: {} }, { kind: 'no-op', lock: {} }, { kind: 'write' }];
  const states = commands.map((command) => withFields({ log: [{ command: { kind: 'no-op' } }, { command }] }));
  expect([...states, withFields({ snapshot: {} })].map(isEmpty)).toEqual([true, true, false, false, false]);
});

test('the runtime learns the folder of each voter. A voter from an earlier release has the empty id', () => {
  const known = (fields: object) =>
    knownMembers({
      ...bootedState('n1', [], {}),
      ...withMembers({ ...membersOf(['n1', 'n2'], ['n3'], 4), ...fields }),
    });
  expect(known({ folders: { n1: 'a', n3: 'c' } })).toEqual({ version: 4, folders: { n1: 'a', n2: '' } });
  expect(known({}).folders).toEqual({ n1: '', n2: '' });
});

test('the summary names the last no-ops, but no write, lock, configuration or compacted entry', () => {
  const members = membersOf(['n1']);
  const commands = [{}, {}, {}, {}, {}, { kind: 'write' }, { lock: {} }, { members }, {}];
  const log = commands.map((fields) => ({ term: 1, command: { kind: 'no-op', ...fields } }));
  const noOpsWith = (fields: object) => describe({ ...bootedState('n1', [], {}), ...fields }).lastNoOps;
  expect(noOpsWith({ log })).toEqual([2, 3, 4, 5, 9]);
  expect(noOpsWith({ log, snapshot: { lastIndex: 4, members } })).toEqual([5, 9]);
});
