/** The instructions of stage 09 that only a later step would test. */
import { type Gossip, initialState, type Membership, type MemberUpdate, type State } from '@weekend/gossip';
import type { Turn } from '@weekend/protocol';
import type { Instruction } from '../../../step-notes.ts';

type Instructions = readonly Instruction<Membership, Gossip>[];

/** Returns n1, which lists n2 and n3 as alive, and has sent five pings. */
function member(): State {
  const state = { ...initialState('n1'), sequence: 5 };
  for (const name of ['n2', 'n3']) state.members[name] = { status: 'alive', incarnation: 1, accusers: [] };
  return state;
}

const numbersPing = (act: (stage: Membership, world: Turn<Gossip>) => void): Instructions[number] => ({
  id: 'ping-number',
  observe(stage, world) {
    act(stage, world);
    const numbers = world.sends.flatMap(({ message }) => (message.kind === 'ping' ? message.sequence : []));
    return numbers.find((sequence) => sequence < 5) ?? null;
  },
  expected: null,
});

export const probes: Instructions = [
  numbersPing((stage, world) => stage.onProbe(member(), world)),
  {
    id: 'other-ack',
    observe(stage, world) {
      const state = { ...member(), probe: { target: 'n2', sequence: 5 } };
      stage.onAck(state, 4, world);
      return state.probe !== null;
    },
    expected: true,
  },
];

export const relays: Instructions = [
  numbersPing((stage, world) => stage.onIndirectPing(member(), 'n2', 9, 'n3', world)),
  {
    id: 'few-relays',
    observe(stage, world) {
      const state = member();
      for (let sequence = 0; sequence < 60; sequence++) stage.onIndirectPing(state, 'n2', sequence, 'n3', world);
      return Math.max(state.relays.length, 50);
    },
    expected: 50,
  },
];

function afterUpdates(stage: Membership, world: Turn<Gossip>, ...updates: Partial<MemberUpdate>[]): State {
  const state = member();
  for (const each of updates)
    stage.onUpdate(state, { kind: 'suspect', member: 'n2', incarnation: 1, from: 'n3', ...each }, world);
  return state;
}

export const storesUpdates: Instructions = [
  {
    id: 'first-accuser',
    observe: (stage, world) => afterUpdates(stage, world, {}).members.n2?.accusers,
    expected: ['n3'],
  },
  {
    id: 'equal-update',
    observe: (stage, world) => afterUpdates(stage, world, {}, { from: 'n1' }).members.n2?.accusers[0],
    expected: 'n3',
  },
  {
    id: 'unknown-member',
    observe: (stage, world) =>
      (['suspect', 'dead', 'left'] as const).filter(
        (kind) => !afterUpdates(stage, world, { kind, member: 'n4' }).members.n4,
      ),
    expected: [],
  },
];

export const declaresDead: Instructions = [
  {
    id: 'dead-by-update',
    observe(stage, world) {
      const state = afterUpdates(stage, world, {});
      stage.onSuspicionTimeout(state, 'n2', world);
      // `onUpdate` would have replaced the accuser n3. A later step can also queue the update directly.
      return `${state.members.n2?.accusers}` === 'n3' && state.outgoing.length === 0;
    },
    expected: false,
  },
];

export const queuesUpdates: Instructions = [
  {
    id: 'one-update-per-member',
    observe: (stage, world) => Math.max(afterUpdates(stage, world, {}, { kind: 'dead' }).outgoing.length, 1),
    expected: 1,
  },
  {
    id: 'not-sent-yet',
    observe: (stage, world) => afterUpdates(stage, world, {}).outgoing[0]?.sent ?? 0,
    expected: 0,
  },
];
