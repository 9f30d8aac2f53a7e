/** Faulty runtimes that send messages before the saves are durable. They show that the simulation detects such mistakes. */
import type { Address, Changes, Millis, Protocol, World } from '@weekend/protocol';
import type { Durable, Message, Raft } from '@weekend/raft';
import type { SendNow } from '../../src/simulation/run-context.ts';

interface Turn {
  sends: { to: Address; message: Message }[];
  /** The names of the fields that the handler call saves. */
  saved: Set<string>;
}

/** Returns the messages that the faulty runtime sends before the saves are durable. */
type Mistake = (turn: Turn) => Turn['sends'];

/**
 * Returns the AppendEntries messages of the handler call, but without the leader's `commitIndex`. In this form, a
 * correct runtime may send them before the entries are durable on the leader, if the leader's term is already durable.
 */
const entries = ({ sends }: Turn): Turn['sends'] =>
  sends.flatMap(({ to, message }) =>
    message.kind === 'AppendEntries' ? [{ to, message: { ...message, leaderCommit: 0 } }] : [],
  );

const savesOnlyLog = ({ saved }: Turn): boolean => [...saved].every((field) => field === 'log');

export const mistakes = {
  'a reply does not wait for the leader’s own disk': ({ sends }) =>
    sends.filter(({ message }) => message.kind === 'Reply'),
  'followers learn a commitIndex that is not durable on the leader': ({ sends }) =>
    sends.filter(
      ({ message }) =>
        message.kind === 'AppendEntries' && message.prevLogTerm === message.term && message.entries.length > 0,
    ),
  'entries leave while an earlier turn still saves the term': (turn) => (savesOnlyLog(turn) ? entries(turn) : []),
  'entries leave although the same turn saves the term': (turn) => (savesOnlyLog(turn) ? [] : entries(turn)),
} satisfies Record<string, Mistake>;

export const withMistake =
  (mistake: Mistake) =>
  (protocol: Protocol<Raft>, sendNow: SendNow): Protocol<Raft> => {
    const runHandler = (runtime: World<Raft>, run: (world: World<Raft>) => undefined): undefined => {
      const world = new ObservedWorld(runtime);
      run(world);
      for (const { to, message } of mistake(world)) sendNow(to, message);
    };
    return {
      ...protocol,
      onMessage: (state, from, message, world) =>
        runHandler(world, (observed) => protocol.onMessage(state, from, message, observed)),
      onTimer: (state, timer, world) =>
        runHandler(world, (observed) => {
          protocol.onTimer(state, timer, observed);
          // The only voter of a cluster sends to its learners in the turn of its election, as a student's stage may.
          return timer === 'election' ? protocol.onTimer(state, 'heartbeat', observed) : undefined;
        }),
    };
  };

class ObservedWorld implements World<Raft>, Turn {
  readonly sends: Turn['sends'] = [];
  readonly saved = new Set<string>();
  readonly #world: World<Raft>;

  constructor(world: World<Raft>) {
    this.#world = world;
  }

  get now(): Millis {
    return this.#world.now;
  }

  save(changes: Changes<Durable>): void {
    for (const field of Object.keys(changes)) this.saved.add(field);
    this.#world.save(changes);
  }

  send(to: Address, message: Message): void {
    this.sends.push({ to, message: structuredClone(message) });
    this.#world.send(to, message);
  }

  setTimer(timer: Raft['Timer'], min: Millis, max?: Millis): void {
    this.#world.setTimer(timer, min, max);
  }

  clearTimer(timer: Raft['Timer']): void {
    this.#world.clearTimer(timer);
  }

  choose<T>(options: readonly T[]): T {
    return this.#world.choose(options);
  }
}
