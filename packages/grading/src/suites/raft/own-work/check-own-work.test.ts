import { Turn, type World } from '@weekend/protocol';
import { bootedState, type KeyValue, type Message, type Raft, replaceAfter, type State } from '@weekend/raft';
import { expect, test } from 'vitest';
import { beginMilestone, CheckFailed } from '../../../check.ts';
import { plainKeyValue } from '../plain-key-value.ts';
import { checkOwnWork } from './check-own-work.ts';

type Line = (state: State, world: World<Raft>) => unknown;

const noOp = { term: 2, command: { kind: 'no-op' } } as const;
const leader = (): State['role'] => ({ kind: 'leader', nextIndex: { n2: 3 }, matchIndex: { n2: 1 } });
const follower = (name: string): State['role'] => ({ kind: 'follower', leader: name });
const reply = (success: boolean): Message => ({ kind: 'AppendEntriesReply', term: 2, success, matchIndex: 2 });
const heartbeat: Message = {
  kind: 'AppendEntries',
  term: 2,
  leaderId: 'n1',
  prevLogIndex: 2,
  prevLogTerm: 2,
  entries: [],
  leaderCommit: 1,
};

/** Runs a line as `onDeposed` of stage 05, on a node that has voted for n2. */
function judge(role: State['role'], line: Line): string {
  const log = [structuredClone(noOp), structuredClone(noOp)];
  const state = { ...bootedState('n1', ['n2', 'n3'], { currentTerm: 2, votedFor: 'n2', log }), role, commitIndex: 1 };
  state.kv.machine.pairs.push({ key: 'x', value: 'a', flags: 0, createIndex: 1, modifyIndex: 1 });
  Object.assign(state, { snapshot: { lastIndex: 0 } });
  state.locks = { time: 0, sessions: [], locks: [], delays: [], clients: [] };
  const stage: KeyValue = { ...plainKeyValue, onDeposed: (...args) => void line(...args) };
  const notes = beginMilestone('any');
  try {
    checkOwnWork('keyValue', stage).onDeposed(state, new Turn<Raft>(0, () => 0));
  } catch (error) {
    if (error instanceof CheckFailed) return 'fails';
    throw error;
  }
  return notes.length > 0 ? 'is a note' : 'passes';
}

const set =
  (fields: Partial<State>): Line =>
  (state) =>
    Object.assign(state, fields);

test.each<[string, string, State['role'], Line]>([
  ['a change of its own list', 'passes', leader(), ({ kv }) => Object.assign(kv, { writes: [], round: 1 })],
  ['a save of unchanged values', 'passes', leader(), ({ log, votedFor }, world) => world.save({ log, votedFor })],
  ['a save of the whole state', 'passes', leader(), (state, world) => world.save(state)],
  [
    'a last heartbeat of a leader that steps down',
    'is a note',
    leader(),
    (state, world) => {
      world.send('n2', heartbeat);
      state.role = { kind: 'follower', leader: null };
    },
  ],
  ['a heartbeat of a follower', 'fails', follower('n2'), (_state, world) => world.send('n3', heartbeat)],
  ['a higher commitIndex', 'fails', leader(), set({ commitIndex: 2 })],
  ['a lower commitIndex', 'is a note', leader(), set({ commitIndex: 0 })],
  ['a cleared vote for the leader', 'fails', follower('n2'), set({ votedFor: null })],
  ['a cleared vote on the disk', 'fails', follower('n2'), (_state, world) => world.save({ votedFor: null })],
  ['a cleared vote for the loser', 'is a note', follower('n3'), set({ votedFor: null })],
  ['a leader that steps down', 'is a note', leader(), set({ role: { kind: 'follower', leader: null } })],
  ['a follower that names another leader', 'fails', follower('n2'), set({ role: follower('n3') })],
  [
    'a saved entry of a leader',
    'is a note',
    leader(),
    ({ log }, world) => world.save({ log: replaceAfter(log, 2, [noOp]) }),
  ],
  ['an unsaved entry of a leader', 'fails', leader(), ({ log }) => log.push(noOp)],
  ['an emptied log on the disk', 'fails', leader(), (_state, world) => world.save({ log: [] })],
  ['a term that changes in place', 'fails', leader(), ({ log }) => Object.assign(log[0] ?? {}, { term: 1 })],
  [
    'a value that changes in place',
    'fails',
    leader(),
    ({ kv }) => Object.assign(kv.machine.pairs[0] ?? {}, { value: 'b' }),
  ],
  ['a new snapshot', 'fails', leader(), (state) => Object.assign(state, { snapshot: { lastIndex: 1 } })],
  ['a save without the snapshot', 'fails', leader(), (_state, world) => world.save({ snapshot: null } as never)],
  ['a save of the whole state', 'passes', leader(), (state, world) => world.save(state)],
  ['deleted locks', 'fails', leader(), (state) => delete state.locks],
  ['emptied configurations', 'fails', leader(), set({ configurations: [] })],
  ['an acknowledgement', 'fails', follower('n2'), (_state, world) => world.send('n2', reply(true))],
  ['a refusal', 'is a note', follower('n2'), (_state, world) => world.send('n2', reply(false))],
  ['a stopped election timer', 'fails', follower('n2'), (_state, world) => world.clearTimer('election')],
  ['a stopped heartbeat timer of a leader', 'fails', leader(), (_state, world) => world.clearTimer('heartbeat')],
  [
    'a stopped heartbeat timer of a follower',
    'passes',
    follower('n2'),
    (_state, world) => world.clearTimer('heartbeat'),
  ],
  ['an early heartbeat', 'passes', leader(), (_state, world) => world.setTimer('heartbeat', 0)],
  ['a late heartbeat', 'fails', leader(), (_state, world) => world.setTimer('heartbeat', 300)],
  ['a stopped snapshot timer', 'fails', follower('n2'), (_state, world) => world.clearTimer('snapshot')],
  ['a reset election timer', 'is a note', follower('n2'), (_state, world) => world.setTimer('election', 150, 300)],
])('%s %s', (_name, expected, role, line) => {
  expect(judge(role, line)).toBe(expected);
});

test('the changes of `propose` do not count, but a change before it does', () => {
  const run = (commitIndex: number): void => {
    const state = { ...bootedState('n1', ['n2'], {}), role: leader() };
    const onElected: KeyValue['onElected'] = (own, _world, propose) => {
      own.commitIndex = commitIndex;
      propose(noOp.command);
    };
    const stage = checkOwnWork('keyValue', { ...plainKeyValue, onElected });
    stage.onElected(state, new Turn<Raft>(0, () => 0), () => state.log.push(noOp));
  };
  expect(() => run(0)).not.toThrow();
  expect(() => run(1)).toThrow('changed `state.commitIndex` from 0 to 1');
});
