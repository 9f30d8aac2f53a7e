import { election } from '@solutions/03-election/election.ts';
import { stageExportName, type World } from '@weekend/protocol';
import type { Raft, State } from '@weekend/raft';
import { describe, expect, test } from 'vitest';
import { decode, keyOf, needed, type StageName } from '../../../../run/index.ts';
import { modulesBy } from '../../../../run/testing.ts';
import type { Scene } from './messages.ts';
import { SimulationControls } from './simulation-controls.ts';

/** Runs the references for a second, with some handlers replaced. Returns the first error. */
async function findError(handlers: Partial<Record<StageName, object>>, who = 'mmm'): Promise<Scene['thrown']> {
  const controls = new SimulationControls({
    about() {},
    load: async (stage) => ({
      [stageExportName(stage)]: { ...modulesBy('mine').get(`mine ${stage}`), ...handlers[stage as StageName] },
    }),
  });
  const run = decode(new URLSearchParams({ who }));
  const code = Object.fromEntries(needed(run.setup).map((each) => [keyOf(each), each.stage]));
  await controls.obey({ kind: 'open', run, code });
  const answer = await controls.obey({ kind: 'advance', until: 1000 });
  await controls.obey({ kind: 'draw' });
  if (answer.kind !== 'scene') throw new Error(`Expected a scene, but received ${answer.kind}`);
  return answer.scene.thrown;
}

const assign = (fields: object) => (state: State) => void Object.assign(state, fields);

function fail(): never {
  throw new Error('no idea');
}

describe('an error names the student’s stage', () => {
  test.for<[object, string]>([
    [{ role: 'leader' }, '`state.role` is "leader"'],
    [{ role: undefined }, '`state.role` is undefined'],
    [{ role: { kind: 'candidate' } }, '`state.role.votes`'],
    [{ currentTerm: '1' }, '`state.currentTerm`'],
    [{ log: {} }, '`state.log`'],
    [{ log: [null] }, 'Entry 1 in the log'],
    [{ log: new Array(1) }, 'no entry at index 1'],
    [{ log: [{ term: 1, command: null }] }, '`command.kind`'],
    [{ commitIndex: 9 }, '`commitIndex`'],
    [{ lastApplied: null }, '`state.lastApplied`'],
    [{ peers: 2 }, '`state.peers`'],
    [{ seen: new Set() }, 'state.seen'],
  ])('for the state %j, although two stages handle the event', async ([fields, text]) => {
    const expected = { message: expect.stringContaining(text), encoded: expect.any(String) };
    const first = await findError({
      election: { onLeaderHeard: assign(fields) },
      'log-replication': { onAppendEntries() {} },
    });
    expect(first).toMatchObject({ stage: 'election', ...expected });
    const second = await findError({ 'log-replication': { onAppendEntries: assign(fields) } });
    expect(second).toMatchObject({ stage: 'log-replication', ...expected });
  });

  test('for a wrong state that makes the next stage throw', async () => {
    expect(await findError({ election: { onLeaderHeard: assign({ log: null }) } })).toMatchObject({
      stage: 'election',
    });
  });

  test('for an exception in a handler that another stage has called', async () => {
    const error = await findError({ 'log-replication': { onCommand: fail } });
    expect(error).toMatchObject({ stage: 'log-replication', message: 'no idea' });
  });

  test.for<[string, (world: World<Raft>) => void]>([
    ['to 0: the cluster is n1, n2, n3', (world) => world.send('0', { kind: 'ConfirmLeader', term: 1, round: 1 })],
    ['`RequestVote.term`', (world) => world.send('n1', { kind: 'RequestVote' } as never)],
    ['not deterministic', (world) => world.setTimer('election', Math.random())],
  ])('for a wrong effect: %s', async ([text, act]) => {
    const error = await findError({ election: { onElectionTimeout: (_: State, world: World<Raft>) => act(world) } });
    expect(error).toMatchObject({ stage: 'election', message: expect.stringContaining(text) });
  });
});

test('an error of a reference does not name the student’s stage that has called it', async () => {
  const error = await findError({ 'log-replication': { onCommand: fail } }, 'mrm');
  expect([error?.message, error?.stage]).toEqual(['no idea', undefined]);
});

test('a state that the next handler completes is no error', async () => {
  const onRequestVoteReply: typeof election.onRequestVoteReply = (state, ...args) => {
    const before = state.role;
    election.onRequestVoteReply(state, ...args);
    if (state.role !== before && state.role.kind === 'leader') Reflect.deleteProperty(state.role, 'nextIndex');
  };
  const onElected = ({ role }: State): object =>
    Object.assign(role, { nextIndex: { n1: 1, n2: 1, n3: 1 }, matchIndex: { n1: 0, n2: 0, n3: 0 } });
  expect(await findError({ election: { onRequestVoteReply }, 'log-replication': { onElected } })).toBeUndefined();
});
