/** Converts a path to a trace with the events of the simulator, so that texts and diagrams work for both. */
import {
  type Address,
  copyPlainData,
  type Shape,
  type Trace,
  type TracedMessage,
  type UntimedEvent,
} from '@weekend/protocol';
import type { MessageSets } from './message-sets.ts';
import type { Model } from './model.ts';
import type { Path } from './path.ts';
import type { Step } from './steps.ts';
import type { Run } from './verdict.ts';

export function pathToTrace<S extends Shape, Past extends object>(
  model: Model<S, Past>,
  { steps, boots }: Path<S>,
): Run<S> {
  const recorder = new TraceRecorder(model);
  recorder.begin();
  for (const [i, step] of steps.entries()) recorder.record(step, Math.max(0, i + 1 - boots));
  return { steps: steps.length - boots, trace: recorder.trace };
}

type Turn<S extends Shape> = Extract<Step<S>, { kind: 'turn' }>;

class TraceRecorder<S extends Shape, Past extends object> {
  readonly #events: Trace<S>[number][] = [];
  readonly #model: Model<S, Past>;
  readonly #messageSets: MessageSets<S>;
  /**
   * For each packet, the numbers of its copies that are still in the network, the oldest first. `#last` contains the number of its
   * latest copy.
   */
  readonly #idsInFlight = new Map<number, number[]>();
  readonly #lastIds = new Map<number, number>();
  #time = 0;
  #messages = 0;

  constructor(model: Model<S, Past>) {
    this.#model = model;
    this.#messageSets = model.messageSets;
  }

  get trace(): Trace<S> {
    return this.#events;
  }

  /** Adds the initial node states and messages from `options.start` to the trace. */
  begin(): void {
    const { options, cluster } = this.#model;
    const { nodes = {}, packets = [] } = options.start ?? {};
    for (const node of cluster) {
      const { state, saved = {} } = nodes[node] ?? {};
      if (state) this.#record({ kind: 'boot', node, saved: copyPlainData(saved), state: copyPlainData(state) });
    }
    for (const { from, to, message } of packets)
      this.#record({ kind: 'inject', ...this.#recordSend(this.#messageSets.packet(from, to, message)) });
  }

  record(step: Step<S>, at: number): void {
    this.#time = at;
    switch (step.kind) {
      case 'turn':
        this.#turn(step);
        break;
      case 'crash':
        this.#record({ kind: 'crash', node: this.#name(step.node) });
        break;
      case 'lose':
        this.#record({ kind: 'drop', why: 'lost', ...this.#recordDelivery(step.packet) });
        break;
      case 'repeat':
        this.#repeat(step.packet);
        break;
      case 'given':
        // `begin` has already added the initial states from `options.start`.
        break;
      default:
        step satisfies never;
    }
  }

  #turn({ node, turn, crash, injected, problem }: Turn<S>): void {
    const name = this.#name(node);
    const state = crash || problem ? {} : { state: copyPlainData(this.#model.nodeStates.at(turn.after) as S['State']) };
    const details = { ...state, ...this.#model.turns.recordedCalls(turn) };
    const { input } = turn;
    switch (input.kind) {
      case 'start':
        this.#record({ kind: 'boot', node: name, saved: copyPlainData(this.#model.disks.at(input.disk)), ...details });
        break;
      case 'message':
        if (injected) this.#record({ kind: 'inject', ...this.#recordSend(input.packet) });
        else if (!this.#idsInFlight.get(input.packet)?.length) this.#repeat(input.packet);
        this.#record({ kind: 'deliver', ...this.#recordDelivery(input.packet), ...details });
        break;
      case 'timer':
        this.#record({ kind: 'timer', node: name, timer: input.timer, ...details });
        break;
      default:
        input satisfies never;
    }
    if (problem) {
      this.#record({ kind: 'throw', node: name, error: problem.message });
      return;
    }
    if (!crash?.unsaved)
      for (const changes of turn.saves) this.#record({ kind: 'save', node: name, changes: copyPlainData(changes) });
    for (const packet of turn.sends.slice(0, turn.sends.length - (crash?.unsent ?? 0)))
      this.#record({ kind: 'send', ...this.#recordSend(packet) });
    if (crash)
      this.#record({
        kind: 'crash',
        node: name,
        ...(crash.unsaved > 0 && { unsaved: crash.unsaved }),
        unsent: crash.unsent,
      });
  }

  #repeat(packet: number): void {
    const copyOf = this.#lastIds.get(packet) as number;
    this.#record({ kind: 'duplicate', copyOf, ...this.#recordSend(packet) });
  }

  #recordSend(packet: number): TracedMessage<S> {
    const id = ++this.#messages;
    this.#idsInFlight.set(packet, [...(this.#idsInFlight.get(packet) ?? []), id]);
    this.#lastIds.set(packet, id);
    return this.#tracedMessage(id, packet);
  }

  #recordDelivery(packet: number): TracedMessage<S> {
    return this.#tracedMessage(this.#idsInFlight.get(packet)?.shift() as number, packet);
  }

  #tracedMessage(id: number, packet: number): TracedMessage<S> {
    const { from, to, message } = this.#messageSets.at(packet);
    return { id, from, to, message: copyPlainData(message) };
  }

  #name(node: number): Address {
    return this.#model.cluster[node] as Address;
  }

  #record(event: UntimedEvent<S>): void {
    this.#events.push({ at: this.#time, ...event });
  }
}
