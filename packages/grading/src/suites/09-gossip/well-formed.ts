/**
 * Checks the messages and the member list of a member after each handler. The type checker finds these mistakes too,
 * but not behind `any`.
 */
import { type Gossip, type State, statuses, type Update } from '@weekend/gossip';
import { type Address, type Protocol, type World, withChanges } from '@weekend/protocol';
import { contractFailure } from '../../failures/contract-violation.ts';

export const wellFormed = (protocol: Protocol<Gossip>): Protocol<Gossip> => ({
  dynamicMembers: true,
  start: (me, peers, saved, world) => protocol.start(me, peers, saved, world),
  onMessage(state, from, message, world) {
    protocol.onMessage(state, from, message, checkingSends(world));
    return checkMembers(state);
  },
  onTimer(state, timer, world) {
    protocol.onTimer(state, timer, checkingSends(world));
    return checkMembers(state);
  },
});

const checkingSends = (world: World<Gossip>): World<Gossip> =>
  withChanges(world, {
    send(to, message) {
      checkMessage(to, message);
      world.send(to, message);
    },
  });

const isText = (value: unknown): value is string => typeof value === 'string';

function checkMessage(to: Address, message: Gossip['Message']): void {
  expect(isText(to), 'to', to, 'string');
  const kind: unknown = message?.kind;
  expect(isText(kind), 'message.kind', kind, "'ping' | 'ack' | 'indirect-ping' | 'gossip'");
  const {
    sequence,
    target = '',
    updates = [],
  } = message as { sequence?: unknown; target?: unknown; updates?: unknown };
  const isNumbered = !['ping', 'ack', 'indirect-ping'].includes(kind) || Number.isInteger(sequence);
  expect(isNumbered, `${kind}.sequence`, sequence, 'integer');
  expect(isText(target), `${kind}.target`, target, 'string');
  expect(Array.isArray(updates), `${kind}.updates`, updates, 'Update[]');
  for (const [index, update] of (updates as Update[]).entries())
    expect(isUpdate(update), `${kind}.updates[${index}]`, update, 'Update');
}

function isUpdate(update: Update): boolean {
  if (update?.kind === 'event') return Number.isInteger(update.time) && isText(update.name) && isText(update.payload);
  return (
    statuses.includes(update?.kind) &&
    isText(update.member) &&
    Number.isInteger(update.incarnation) &&
    isText(update.from)
  );
}

function checkMembers({ members }: State): undefined {
  for (const name in members) {
    const { status, incarnation } = members[name] ?? {};
    const isRight = status !== undefined && statuses.includes(status) && Number.isInteger(incarnation);
    expect(isRight, `state.members.${name}`, members[name], '{ status: Status; incarnation: integer }');
  }
}

function expect(holds: boolean, path: string, value: unknown, type: string): asserts holds {
  if (!holds) throw contractFailure('wrong-type', { path, value: `${JSON.stringify(value)}`, type });
}
