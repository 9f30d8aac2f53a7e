/** Helpers for the mutants: the reference or a variant with one rule changed. */
import { type Address, withChanges } from '@weekend/protocol';
import { type Functions, ownRaft as reference } from './own-raft.ts';

export type { Functions };
export { reference };

type Arguments = Parameters<Functions['onMessage']>;
type State = Arguments[0];
type Message = Arguments[2];
type World = Arguments[3];

/** Returns the reference with another handler for one kind of message. `handle` passes a message to the reference. */
export const onKind = <Kind extends Message['kind']>(
  kind: Kind,
  handler: (call: {
    state: State;
    from: Address;
    message: Extract<Message, { kind: Kind }>;
    world: World;
    handle(changes?: Partial<Extract<Message, { kind: Kind }>>, otherWorld?: Partial<World>): void;
  }) => void,
): Functions => ({
  ...reference,
  onMessage(state, from, message, world) {
    if (message.kind !== kind) return reference.onMessage(state, from, message, world);
    handler({
      state,
      from,
      message: message as Extract<Message, { kind: Kind }>,
      world,
      handle: (changes, otherWorld = {}) =>
        reference.onMessage(state, from, { ...message, ...changes }, withChanges(world, otherWorld)),
    });
    return undefined;
  },
});

/** Returns the reference with a `world` that has other methods. */
export function withWorld(change: (world: World) => Partial<World>): Functions {
  const wrap = (world: World): World => withChanges(world, change(world));
  return {
    ...reference,
    start: (me, peers, saved, world) => reference.start(me, peers, saved, wrap(world)),
    onMessage: (state, from, message, world) => reference.onMessage(state, from, message, wrap(world)),
    onTimer: (state, timer, world) => reference.onTimer(state, timer, wrap(world)),
  };
}

/** Returns the reference, whose restart does not find one of its saved fields. */
export const withoutSaved = (field: 'currentTerm' | 'votedFor' | 'log'): Functions => ({
  ...reference,
  start: (me, peers, { [field]: _, ...saved }, world) => reference.start(me, peers, saved, world),
});
