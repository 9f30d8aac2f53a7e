/** Tests the arguments that the handlers of the stages receive. */
import { Turn } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { heartbeat, leader, logOf } from '../testing/test-node.ts';
import { figure2 } from './figure-2.ts';
import type { Message } from './messages.ts';
import { type Node, noticeRole, proposing } from './rules.ts';
import type { Stages } from './stages.ts';
import { bootedState, type Raft, type State } from './state.ts';

/** Returns a node in term 2 at 50 ms. `calls` returns the calls of its stages since the last time. Each returns `result`. */
function recordingNode(fields: Partial<State> = {}, result?: unknown) {
  const state = { ...bootedState('n1', [], { currentTerm: 2 }), ...fields };
  const world = new Turn<Raft>(50, () => 0);
  const lines: string[] = [];
  const names = new Map<unknown, string>([
    [state, 'state'],
    [world, 'world'],
  ]);
  const nameOf = (value: unknown): unknown =>
    names.get(value) ?? (typeof value === 'function' ? 'propose' : ((value as Message).kind ?? JSON.stringify(value)));
  const stage = (name: string) =>
    new Proxy(
      {},
      {
        get:
          (_, handler: string) =>
          (...values: unknown[]) => {
            lines.push(`${name}.${handler}(${values.map(nameOf).join(', ')})`);
            return result;
          },
      },
    );
  const stages = { election: stage('03'), replication: stage('04'), keyValue: stage('05') } as Stages;
  const node: Node = { stages, rules: figure2, state, world, runtime: world, committedBefore: 0 };
  return { node, state, world, calls: () => lines.splice(0) };
}

test.each([
  ['RequestVote', '03'],
  ['RequestVoteReply', '03'],
  ['PreVote', '03'],
  ['PreVoteReply', '03'],
  ['AppendEntriesReply', '04'],
  ['ConfirmLeader', '05'],
  ['ConfirmLeaderReply', '05'],
])('%s reaches its handler in stage %s', (kind, stage) => {
  const { node, calls } = recordingNode();
  figure2.receive(node, 'n2', { kind, term: 2 } as Message);
  const before = kind === 'RequestVote' ? ['03.disregards(state, "n2", RequestVote, world)'] : [];
  expect(calls()).toEqual([...before, `${stage}.on${kind}(state, "n2", ${kind}, world)`]);
});

test.each([
  [2, 50],
  [1, null],
])('an AppendEntries of term %d sets the time of the last contact to %s', (term, lastContact) => {
  const { node, state, calls } = recordingNode();
  figure2.receive(node, 'n2', heartbeat({ term }));
  expect(calls()).toEqual([
    `03.onLeaderHeard(state, "n2", ${term}, world)`,
    '04.onAppendEntries(state, "n2", AppendEntries, world)',
  ]);
  expect(state.lastContact).toBe(lastContact);
});

test('stage 05 receives requests, its own timer and committed entries', () => {
  const { node, calls } = recordingNode({ log: logOf(1), commitIndex: 1 });
  figure2.receive(node, 'c', { kind: 'Request', ask: {} } as Message);
  for (const timer of ['heartbeat', 'confirm'] as const) figure2.fire(node, timer);
  expect(calls()).toEqual([
    '05.onRequest(state, "c", Request, world, propose)',
    `05.apply(state, ${JSON.stringify(logOf(1)[0])}, 1, world)`,
    '05.onConfirmTimeout(state, world)',
  ]);
});

test('the stages learn of each start and each end of a leadership', () => {
  const { node, state, calls } = recordingNode();
  const after = (fields: Partial<State>): string[] => {
    noticeRole(node, () => Object.assign(state, fields));
    return calls();
  };
  const [elected, deposed] = [
    ['04.onElected(state, world)', '05.onElected(state, world, propose)'],
    ['05.onDeposed(state, world)'],
  ];
  expect([after({ currentTerm: 3 }), after({ role: leader() }), after({})]).toEqual([[], elected, []]);
  for (const fields of [{ role: leader() }, { currentTerm: 4 }])
    expect(after(fields)).toEqual([...deposed, ...elected]);
  expect(after({ role: { kind: 'follower', leader: null } })).toEqual(deposed);
});

test.each([
  [7, [{ timer: 'heartbeat', range: { min: 0, max: 0 } }]],
  [null, []],
])('a proposal that gets the index %s sets the timers %j', (index, timers) => {
  const { node, world, calls } = recordingNode({}, index);
  expect([proposing(node)({ kind: 'no-op' }), calls(), world.timers]).toEqual([
    index,
    ['04.onCommand(state, no-op, world)'],
    timers,
  ]);
});
