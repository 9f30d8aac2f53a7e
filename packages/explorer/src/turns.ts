/**
 * Runs the nodes' handlers for the explorer. Stores every possible result for a state and an event, so that the
 * explorer can use it again.
 */
import {
  type Address,
  type Call,
  type Changes,
  ContractViolation,
  type RecordedCall,
  type Shape,
  type TimerChange,
} from '@weekend/protocol';
import { attachCalls, isRecording, nextCallNumber } from '@weekend/protocol/execution';
import { callHandler, callHandlerAgain, type HandlerRequest, isSame, messageOf } from './call-handler.ts';
import { isEqual } from './canonical.ts';
import type { MessageSets } from './message-sets.ts';
import type { Disks, NodeStates } from './node-states.ts';
import type { ModelOptions } from './options.ts';
import { absent, Pairs } from './tables.ts';

/** The event that causes a handler call. `disk` and `packet` are numbers of stored objects. */
export type TurnInput<S extends Shape> =
  | { kind: 'start'; disk: number }
  | { kind: 'message'; packet: number }
  | { kind: 'timer'; timer: S['Timer'] };

/** One possible result of a handler call. There is one for each combination of random choices. */
export interface TurnOutcome<S extends Shape> {
  readonly number: number;
  readonly node: number;
  /** The node's state before the handler call, or `absent` if the node starts. */
  readonly before: number;
  readonly input: TurnInput<S>;
  readonly choices: readonly number[];
  /** The number of options at each random choice. */
  readonly options: readonly number[];
  /** The node's state after the handler call. */
  readonly after: number;
  readonly saves: readonly Changes<S['Durable']>[];
  /** The numbers of the sent packets, in the order of sending. `MessageSets.at` returns the packet for a number. */
  readonly sends: readonly number[];
  readonly timers: readonly TimerChange<S>[];
  readonly problem: Problem | undefined;
}

/** Keeps the original `error`, because its stack shows where it was thrown. */
export type Problem = { message: string } & ({ kind: 'threw'; error: unknown } | { kind: 'broken-contract' });

export class Turns<S extends Shape> {
  readonly cluster: readonly Address[];
  readonly consumedPacket: TurnOutcome<S>[] = [];
  readonly #parts: Parts<S>;
  readonly #timers: S['Timer'][] = [];
  /** The positions of the results in `#outcomes`: by state and event or, when a node starts, by node and disk. */
  readonly #turnsByEvent = new Pairs();
  readonly #turnsByBoot = new Pairs();
  readonly #outcomes: (readonly TurnOutcome<S>[])[] = [];
  /**
   * For each state, the object that the handler has left in memory. The next handler call in this state gets the same
   * object, as in a real process.
   */
  readonly #liveStates = new Map<number, S['State']>();
  /**
   * For each state, a second object with the same content, from the repeated call of the handler. No later handler call
   * uses this object. If it still changes, the handler has kept a reference to it outside the state.
   */
  readonly #stateCopies = new Map<number, S['State']>();
  readonly #reachable: (to: Address) => boolean;

  constructor(parts: Parts<S>) {
    this.#parts = parts;
    this.cluster = Object.keys(parts.options.nodes);
    const { injections = [], start } = parts.options;
    const externalSenders = [
      ...this.cluster,
      ...injections.map(({ from }) => from),
      ...(start?.packets ?? []).map(({ from }) => from),
    ];
    const known = new Set(externalSenders);
    this.#reachable = (to) => known.has(to);
  }

  boot(node: number, disk: number): readonly TurnOutcome<S>[] {
    return this.#cachedTurns(this.#turnsByBoot, node, disk, absent, { kind: 'start', disk });
  }

  deliver(state: number, packet: number): readonly TurnOutcome<S>[] {
    return this.#cachedTurns(this.#turnsByEvent, state, packet * 2, state, { kind: 'message', packet });
  }

  fire(state: number, timer: S['Timer']): readonly TurnOutcome<S>[] {
    if (!this.#timers.includes(timer)) this.#timers.push(timer);
    const event = this.#timers.indexOf(timer) * 2 + 1;
    return this.#cachedTurns(this.#turnsByEvent, state, event, state, { kind: 'timer', timer });
  }

  /** Returns the handler call for an event. */
  call(node: number, input: TurnInput<S>): Call<S> {
    switch (input.kind) {
      case 'start': {
        const me = this.cluster[node] as Address;
        const peers = this.cluster.filter((address) => address !== me);
        return { kind: 'start', me, peers, saved: this.#parts.disks.at(input.disk) };
      }
      case 'message': {
        const { from, message } = this.#parts.messageSets.at(input.packet);
        return { kind: 'message', from, message };
      }
      case 'timer':
        return input;
      default:
        return input satisfies never;
    }
  }

  /**
   * Repeats a handler call after many others have run. If the result is different, the handler keeps data outside its
   * state, and this function returns a description of the mistake.
   */
  changedSince(turn: TurnOutcome<S>): string | undefined {
    const { problem, node, before, input, choices, after, sends } = turn;
    if (problem) return undefined;
    const { nodeStates, messageSets } = this.#parts;
    const twin = this.#stateCopies.get(after);
    if (twin !== undefined && !isEqual(twin, nodeStates.at(after))) return leaked;
    const messages = sends.map((packet) => messageSets.at(packet)).map(({ to, message }) => ({ to, message }));
    const recorded = { ...turn, state: nodeStates.at(after) as S['State'], sends: messages };
    return isSame(callHandlerAgain(this.#handlerRequest(node, before, input, choices)), recorded)
      ? undefined
      : outside(input.kind);
  }

  /** Repeats a handler call to record the student's lines. Does nothing if recording is off. */
  recordedCalls({ node, before, input, choices }: TurnOutcome<S>): { calls?: readonly RecordedCall[] } {
    const details = {};
    const firstCall = nextCallNumber();
    if (isRecording()) callHandlerAgain(this.#handlerRequest(node, before, input, choices));
    attachCalls(details, firstCall);
    return details;
  }

  get bytes(): number {
    return this.consumedPacket.length * 2000 + this.#turnsByEvent.bytes + this.#turnsByBoot.bytes;
  }

  #cachedTurns(table: Pairs, a: number, b: number, before: number, input: TurnInput<S>): readonly TurnOutcome<S>[] {
    const known = table.get(a, b);
    if (known !== absent) return this.#outcomes[known] as readonly TurnOutcome<S>[];
    const node = before === absent ? a : this.#parts.nodeStates.nodeOf(before);
    const outcomes = this.#runEveryChoice(node, before, input);
    table.set(a, b, this.#outcomes.push(outcomes) - 1);
    return outcomes;
  }

  /** Returns the results of a handler call for every combination of random choices. */
  #runEveryChoice(node: number, before: number, input: TurnInput<S>): TurnOutcome<S>[] {
    const all: TurnOutcome<S>[] = [];
    let next: number[] | undefined = [];
    while (next) {
      const choices: number[] = next;
      const turn = this.#runHandler(node, before, input, choices);
      all.push(turn);
      next = nextChoices(turn.options, choices);
    }
    return all;
  }

  #runHandler(node: number, before: number, input: TurnInput<S>, choices: readonly number[]): TurnOutcome<S> {
    const { nodeStates, messageSets } = this.#parts;
    const base = { number: this.consumedPacket.length, node, before, input, choices };
    let turn: TurnOutcome<S>;
    try {
      const live = this.#takeLiveState(before);
      const outcome = callHandler(this.#handlerRequest(node, before, input, choices), live);
      const { state, saves, timers, options, texts } = outcome;
      const known = nodeStates.size;
      const after = nodeStates.number(node, state, texts.state);
      if (after === known) {
        this.#liveStates.set(after, state);
        this.#stateCopies.set(after, outcome.stateCopy);
      }
      const me = this.cluster[node] as Address;
      const sends = outcome.sends.map(({ to, message }, i) => messageSets.packet(me, to, message, texts.messages[i]));
      turn = { ...base, options, after, saves, sends, timers, problem: undefined };
    } catch (error) {
      const message = messageOf(error);
      const problem: Problem =
        error instanceof ContractViolation ? { kind: 'broken-contract', message } : { kind: 'threw', message, error };
      turn = { ...base, options: [], after: absent, saves: [], sends: [], timers: [], problem };
    }
    this.consumedPacket.push(turn);
    return turn;
  }

  /**
   * Returns the object that the previous handler call has left in memory, or `undefined` if it was already used. Throws
   * if the object has changed since that call.
   */
  #takeLiveState(state: number): S['State'] | undefined {
    const live = this.#liveStates.get(state);
    if (live === undefined) return undefined;
    this.#liveStates.delete(state);
    if (!isEqual(live, this.#parts.nodeStates.at(state))) throw new ContractViolation(leaked);
    return live;
  }

  #handlerRequest(node: number, before: number, input: TurnInput<S>, choices: readonly number[]): HandlerRequest<S> {
    const { options, nodeStates } = this.#parts;
    const protocol = options.nodes[this.cluster[node] as Address] as HandlerRequest<S>['protocol'];
    const state = before === absent ? undefined : nodeStates.at(before);
    return { protocol, state, call: this.call(node, input), choices, reachable: this.#reachable };
  }
}

interface Parts<S extends Shape> {
  options: ModelOptions<S>;
  nodeStates: NodeStates<S>;
  disks: Disks<S>;
  messageSets: MessageSets<S>;
}

/** Returns the next combination of random choices, or `undefined` after the last one. */
function nextChoices(options: readonly number[], choices: readonly number[]): number[] | undefined {
  const next = options.map((_, i) => choices[i] ?? 0);
  for (let i = next.length - 1; i >= 0; i--) {
    next.length = i + 1;
    const choice = (next[i] as number) + 1;
    next[i] = choice;
    if (choice < (options[i] as number)) return next;
  }
  return undefined;
}

const leaked =
  'what this node knows has changed between two of its turns: a part of it is held by something outside the state, which another turn has changed';

const outside = (kind: string): string =>
  `your handler keeps something outside its state: called again with the same ${kind} after other turns, it did something else`;
