/**
 * Helpers for the mutants and variants: the reference with changed requests, replies or commands, or with some
 * functions of `world` replaced.
 */
import { type Address, copyPlainData, type World, withChanges } from '@weekend/protocol';
import type { Answer, Command, Index, KeyValue, Raft, Read, Request, State, StateMachine, Write } from '@weekend/raft';
import { kvStore as reference } from './kv-store.ts';

export { withChanges };

type InWorld = (world: World<Raft>, state: State) => World<Raft>;

/** Returns a stage with another `world` for each handler call. */
export const withWorld = (change: InWorld, stage: KeyValue = reference): KeyValue => ({
  onRequest: (state, from, request, world, propose) =>
    stage.onRequest(state, from, request, change(world, state), propose),
  onElected: (state, world, propose) => stage.onElected(state, change(world, state), propose),
  onDeposed: (state, world) => stage.onDeposed(state, change(world, state)),
  apply: (state, entry, index, world) => stage.apply(state, entry, index, change(world, state)),
  onConfirmLeader: (state, from, message, world) => stage.onConfirmLeader(state, from, message, change(world, state)),
  onConfirmLeaderReply: (state, from, message, world) =>
    stage.onConfirmLeaderReply(state, from, message, change(world, state)),
  onConfirmTimeout: (state, world) => stage.onConfirmTimeout(state, change(world, state)),
});

/** Returns the reference with changed or missing replies. */
export const changeAnswers = (
  change: (answer: Answer, state: State, to: Address) => Answer | null,
  stage: KeyValue = reference,
): KeyValue =>
  withWorld(
    (world, state) =>
      withChanges(world, {
        send(to, message) {
          if (message.kind !== 'Reply') return world.send(to, message);
          const answer = change(message.answer, state, to);
          if (answer) world.send(to, { ...message, answer });
        },
      }),
    stage,
  );

/** Returns the reference with changed requests. */
export const changeRequests = (change: (request: Request, state: State) => Request): KeyValue => ({
  ...reference,
  onRequest: (state, from, request, world, propose) =>
    reference.onRequest(state, from, change(request, state), world, propose),
});

/** Returns the reference with changed reads. */
export const changeReads = (change: (read: Read, state: State) => Read): KeyValue =>
  changeRequests((request, state) => {
    const { ask } = request;
    return ask.kind === 'get' || ask.kind === 'list' ? { ...request, ask: change(ask, state) } : request;
  });

/** Returns the reference with changed commands. */
export const changeApply = (change: (command: Command, state: State, index: Index) => Command): KeyValue => ({
  ...reference,
  apply: (state, entry, index, world) =>
    reference.apply(state, { ...entry, command: change(entry.command, state, index) }, index, world),
});

/** Returns the reference with changed writes. */
export const changeWrites = (change: (write: Write, machine: StateMachine, index: Index) => Write): KeyValue =>
  changeApply((command, { kv }, index) =>
    command.kind === 'write' ? { ...command, write: change(command.write, kv.machine, index) } : command,
  );

/** Returns the reference, but calls `happen` after each write. `happen` can change the state machine. */
export const afterWrite = (
  happen: (machine: StateMachine, write: Write, index: Index, before: StateMachine) => void,
): KeyValue => ({
  ...reference,
  apply(state, entry, index, world) {
    const before = copyPlainData(state.kv.machine);
    reference.apply(state, entry, index, world);
    if (entry.command.kind === 'write') happen(state.kv.machine, entry.command.write, index, before);
  },
});

/** Returns the reference, but calls `happen` after each request. `happen` can change the state. */
export const afterRequest = (happen: (state: State, request: Request, world: World<Raft>) => void): KeyValue => ({
  ...reference,
  onRequest(state, from, request, world, propose) {
    reference.onRequest(state, from, request, world, propose);
    happen(state, request, world);
  },
});
