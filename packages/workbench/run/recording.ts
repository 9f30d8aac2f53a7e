/** A finished run from its trace. Every step can be viewed, and nothing can be changed. */
import type { Address, Millis, Trace, TraceEvent } from '@weekend/protocol';
import { type Entry, formatRaft, type Raft, type State } from '@weekend/raft';
import { type Step, steps } from '@weekend/trace-view/text';
import type { Moment } from './action.ts';
import { type MessageInFlight, messagesInFlight } from './messages-in-flight.ts';
import type { RunEvent } from './run-event.ts';
import { remembered } from './session.ts';
import { address } from './setup.ts';
import { downView, lostIn, playedView, stateView, type View } from './view.ts';

/** If many steps of a run have equal times, all steps are displayed this many milliseconds apart. */
const pace = 100;

export class Recording {
  index = 0;
  readonly branch = { id: 0 };
  readonly branches: readonly { id: number; length: number; origin?: undefined }[];
  readonly deeds: number[];
  readonly thrown = undefined;
  readonly broken = undefined;
  /** The step that breaks the rule, if a single step does. */
  readonly decidingStep: number | undefined;
  readonly #all: Trace<Raft>;
  readonly #steps: readonly Step<Raft>[];
  readonly #times: readonly Millis[];
  readonly #nodes: readonly Address[];
  readonly #flights: readonly MessageInFlight[];
  #at: Millis;

  constructor(trace: Trace<Raft>, decidingEvent?: number) {
    this.#all = trace;
    this.#steps = steps(trace, formatRaft).filter(
      ({ event }) => trace[event]?.kind !== 'boot' || event > lastFirstBoot(trace),
    );
    const isAtOnce = new Set(this.#steps.map(({ at }) => at)).size < this.#steps.length / 2;
    this.#times = this.#steps.map(({ at }, i) => (isAtOnce ? (i + 1) * pace : at));
    this.decidingStep = decidingEvent === undefined ? undefined : this.eventOf(decidingEvent);
    this.#nodes = nodesIn(trace);
    this.#at = this.#timeOf(0);
    this.#flights = messagesInFlight(trace, {
      at: (place) => this.eventOf(place),
      endOf: (step) => this.#endOf(step),
      timeOf: (step) => this.#timeOf(step),
    });
    this.branches = [{ id: 0, length: this.#steps.length }];
    this.deeds = this.#steps.flatMap(({ event }, i) => (isFault(trace[event]) ? [i + 1] : []));
  }

  get now(): Millis {
    return this.#at;
  }

  get moment(): Moment {
    return { at: this.#at, nth: this.index };
  }

  get trace(): Trace<Raft> {
    return this.#all.slice(0, this.#endOf(this.index));
  }

  /** The first event of the next step. */
  get next(): TraceEvent<Raft> | undefined {
    return this.#all[this.#steps[this.index]?.event ?? this.#all.length];
  }

  /** Returns the step to which an event of the trace belongs. */
  eventOf(place: number): number {
    return this.#steps.findLastIndex(({ event }) => event <= place) + 1;
  }

  get happenings(): readonly RunEvent[] {
    const from = Math.max(0, this.index - remembered);
    return this.#steps.slice(from, this.index).map((step, i) => this.#told(step, from + i));
  }

  state(node: Address): State | undefined {
    return this.#states().get(node);
  }

  view(): View {
    const states = this.#states();
    const end = this.#endOf(this.index);
    const leader = [...states.values()]
      .filter(({ role }) => role.kind === 'leader')
      .sort((a, b) => b.currentTerm - a.currentTerm)[0];
    const judgement = { leader, committed: committedOf(states) };
    const paused = this.#standing('pause', 'resume');
    return {
      at: this.#at,
      nodes: this.#nodes.map((node) => {
        const state = states.get(node);
        if (state) return stateView(state, paused.has(node), [], judgement);
        return this.#isBooted(node) ? downView(node) : playedView(node, this.#termFrom(node));
      }),
      packets: this.#flights.filter(({ from, until }) => from < end && end <= until).map(({ packet }) => packet),
      cuts: this.#cuts(),
    };
  }

  advance(until: Millis): void {
    while (this.index < this.#steps.length && (this.#times[this.index] ?? 0) <= until) this.index++;
    this.#at = this.index < this.#steps.length ? until : (this.#times.at(-1) ?? 0);
  }

  step(): boolean {
    if (this.index >= this.#steps.length) return false;
    this.seek(this.index + 1);
    return true;
  }

  stepToNews(): void {
    while (this.step()) if (this.happenings.at(-1)?.weight === 'matters') return;
  }

  back(): void {
    this.seek(this.index - 1);
  }

  seek(index: number): void {
    this.index = Math.min(this.#steps.length, Math.max(0, index));
    this.#at = this.#timeOf(this.index);
  }

  #told({ text, node, changes, calls = [] }: Step<Raft>, i: number): RunEvent {
    const matters = text.includes(' => ') || isFault(this.#all[this.#steps[i]?.event ?? 0]);
    return {
      index: i + 1,
      at: this.#times[i] ?? 0,
      text,
      weight: matters ? 'matters' : 'plain',
      ...(node === undefined ? {} : { node }),
      changes,
      lines: calls.flatMap(({ lines }) =>
        Object.entries(lines).flatMap(([file, numbers]) => numbers.map((line) => ({ file, line }))),
      ),
      lost: lostIn(this.#all.slice(this.#steps[i]?.event, this.#endOf(i + 1))),
    };
  }

  /** Returns the position in the trace after this step and its effects. */
  #endOf(index: number): number {
    return this.#steps[index]?.event ?? this.#all.length;
  }

  #states(): Map<Address, State> {
    const states = new Map<Address, State>();
    for (const event of this.trace) {
      if ('state' in event && event.state) states.set(event.kind === 'deliver' ? event.to : event.node, event.state);
      if (event.kind === 'crash' || event.kind === 'throw') states.delete(event.node);
    }
    return states;
  }

  /** Returns the time of a step. The run starts a moment before its first step. */
  #timeOf(step: number): Millis {
    return this.#times[step - 1] ?? Math.max(0, (this.#times[0] ?? 0) - pace);
  }

  #isBooted(node: Address): boolean {
    return this.#all.some((event) => event.kind === 'boot' && event.node === node);
  }

  /** Returns the latest term in the node's messages. */
  #termFrom(node: Address): number {
    const said = this.trace.findLast((event) => event.kind === 'deliver' && event.from === node);
    return said?.kind === 'deliver' && 'term' in said.message ? said.message.term : 0;
  }

  #standing(on: 'pause', off: 'resume'): Set<Address> {
    const standing = new Set<Address>();
    for (const event of this.trace) {
      if (event.kind === on) standing.add(event.node);
      else if (event.kind === off || event.kind === 'crash') standing.delete(event.node);
    }
    return standing;
  }

  #cuts(): View['cuts'] {
    let cuts: View['cuts'] = [];
    for (const event of this.trace) {
      if (event.kind === 'cut') cuts.push({ from: event.from, to: event.to });
      else if (event.kind === 'join') cuts = cuts.filter(({ from, to }) => from !== event.from || to !== event.to);
      else if (event.kind === 'heal') cuts = [];
      else if (event.kind === 'partition') cuts = between(event.groups);
    }
    return cuts;
  }
}

/** Returns all nodes from n1 to the highest number in the trace, so that the playground's ring of nodes has no gaps. */
function nodesIn(trace: Trace<Raft>): Address[] {
  const named = trace.flatMap((event) =>
    event.kind === 'boot' ? [event.node] : 'from' in event && 'to' in event ? [event.from, event.to] : [],
  );
  const numbers = named.map((name) => Number(/^n(\d+)$/.exec(name)?.[1] ?? 0));
  return Array.from({ length: Math.max(1, ...numbers) }, (_, place) => address(place));
}

const between = (groups: readonly (readonly Address[])[]): View['cuts'] =>
  groups.flatMap((group) =>
    groups.flatMap((other) => (other === group ? [] : group.flatMap((from) => other.map((to) => ({ from, to }))))),
  );

/** Returns the position of the last event of the nodes' first start. The run itself begins after this event. */
function lastFirstBoot(trace: Trace<Raft>): number {
  const first = trace.findIndex(({ kind }) => kind !== 'boot' && kind !== 'save');
  return first < 0 ? trace.length : first - 1;
}

function isFault(event: TraceEvent<Raft> | undefined): boolean {
  return event !== undefined && !['boot', 'deliver', 'timer', 'save', 'send'].includes(event.kind);
}

/** Returns the longest part of a log that any node considers committed. */
function committedOf(states: ReadonlyMap<Address, State>): readonly Entry[] {
  const most = [...states.values()].sort((a, b) => b.commitIndex - a.commitIndex)[0];
  return most?.log.slice(0, most.commitIndex) ?? [];
}
