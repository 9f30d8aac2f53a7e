/**
 * A run that the user can view and change. It can play, run one event, or go back to any point. An action in the past starts a
 * new branch, and the old one stays.
 */
import { copyPlainData, type Millis, type TraceEvent } from '@weekend/protocol';
import type { Raft, State } from '@weekend/raft';
import type { Simulation } from '@weekend/simulator';
import type { Action, Moment, UserAction } from './action.ts';
import { Branch } from './branch.ts';
import type { Modules } from './code.ts';
import { Elections } from './elections.ts';
import { Frame, type Taken } from './frame.ts';
import { type Known, type RunEvent, toRunEvent } from './run-event.ts';
import type { Setup } from './setup.ts';
import { type View, viewOf } from './view.ts';

/** A session keeps at least this many of the latest events for display. */
const remembered = 240;

/** The largest number of events per call, if time does not advance. */
const maxStepsAtOnce = 20_000;

/**
 * Reports what runs next, so that an endless loop in a student's code can be located. Called before every event that
 * is stored, and from time to time before other events.
 */
type Reporter = (frame: Frame) => void;

/** The recording of a part of a run. */
interface Recorded {
  /** The state of every running node when the recording started. */
  boots: TraceEvent<Raft>[];
  events: TraceEvent<Raft>[];
  /** For each event of the run (`index`): the position of its first entry in `events`. */
  begins: { index: number; from: number }[];
}

export class Session {
  readonly setup: Setup;
  readonly branches: Branch[];
  readonly #about: Reporter | undefined;
  #branch: Branch;
  #frame: Frame;
  /** The recording of the last events, and the one before it. */
  #recorded: Recorded = { boots: [], events: [], begins: [] };
  #older: Recorded | undefined;
  #known: Known = new Map();
  #elections: Elections = new Elections();
  #happenings: RunEvent[] = [];
  /** The moment that `goTo` could not reach, because the code failed earlier. The next reload tries to reach it again. */
  #wanted: Moment | undefined;
  /** The number of errors that handlers threw before the current command. */
  #failures = 0;

  constructor(setup: Setup, modules: Modules, actions: readonly Action[] = [], about?: Reporter) {
    this.setup = setup;
    this.#about = about;
    this.#branch = new Branch(0, Frame.boot(setup, modules), undefined, [...actions]);
    this.branches = [this.#branch];
    this.#frame = this.#record(this.#branch.near(0));
  }

  // —— reading the state ——

  get branch(): Branch {
    return this.#branch;
  }

  get index(): number {
    return this.#frame.index;
  }

  get now(): Millis {
    return this.#frame.sim.now;
  }

  get moment(): Moment {
    return this.#frame.moment;
  }

  /** The moment that the user has asked for. It is later than `moment` if the code has failed on the way to it. */
  get wantedMoment(): Moment {
    return this.#wanted ?? this.moment;
  }

  view(): View {
    return viewOf(this.#frame);
  }

  /** The last events, newest last. */
  get happenings(): readonly RunEvent[] {
    return this.#happenings;
  }

  /** The trace of the last events. It starts with the state of every running node. */
  get trace(): readonly TraceEvent<Raft>[] {
    const { boots, events } = this.#older ?? this.#recorded;
    return this.#older ? [...boots, ...events, ...this.#recorded.events] : [...boots, ...events];
  }

  /** Returns the event to which an entry of `trace` belongs. */
  eventOf(place: number): number {
    const older = this.#older;
    const skipped = older ? older.boots.length + older.events.length : this.#recorded.boots.length;
    const begins = place < skipped && older ? older.begins : this.#recorded.begins;
    const inside = place < skipped && older ? place - older.boots.length : place - skipped;
    return begins.findLast(({ from }) => from <= inside)?.index ?? 0;
  }

  /** The simulation. Do not change it. */
  get sim(): Simulation<Raft> {
    return this.#frame.sim;
  }

  /** The positions of manual actions in this branch. */
  get actionIndexes(): number[] {
    return this.#branch.actionIndexes;
  }

  state(node: string): State | undefined {
    return this.#frame.sim.state(node);
  }

  /** The broken invariant, if there is one. */
  get broken(): string | undefined {
    return this.#frame.sim.broken;
  }

  /**
   * The first error that a handler threw during the current command. If the command runs its events one by one, only
   * errors of its last event count. After `goTo`, it is the last error of a node that is down, because the user has not seen it.
   */
  get thrown(): { node: string; error: unknown } | undefined {
    return this.#frame.sim.failures[this.#failures];
  }

  // —— moving in time ——

  /** Runs all events up to a time, unless something stops the run. */
  advance(until: Millis): void {
    this.#begin();
    for (let events = 0; events < maxStepsAtOnce; events++) {
      if (this.#isStopped()) return;
      if (this.#frame.nextAt(this.#branch.actions) > until) {
        this.#frame.pass(until);
        return;
      }
      this.#take();
    }
  }

  /** Runs the next event. Returns false if no event is left. */
  step(): boolean {
    this.#begin();
    return this.#take() !== undefined;
  }

  /** Continues to the next important event. If none comes soon, stays at this moment and returns false. */
  stepToImportantEvent(): boolean {
    const { index, now } = this;
    const { length } = this.#branch;
    this.#begin();
    for (let events = 0; events < maxStepsAtOnce; events++) {
      const runEvent = this.#take();
      if (runEvent?.weight === 'matters' || this.#isStopped()) return true;
      if (runEvent === undefined) break;
    }
    this.#branch.truncate(length);
    this.seek(index);
    if (this.now < now) this.#frame.pass(now);
    return false;
  }

  back(): void {
    if (this.index > 0) this.seek(this.index - 1);
  }

  /** Moves to the moment after the first `index` events. */
  seek(index: number): void {
    const isNear = index > this.index && index - this.index < remembered;
    if (!isNear) this.#jumpBefore(index);
    this.#stepTo(index);
  }

  /** Moves to a moment that is given by its time, as in the address of a run. */
  goTo({ at, nth }: Moment): void {
    this.#begin();
    const { actions } = this.#branch;
    const isBefore = (frame: Frame, then: Millis): boolean => frame.nextAt(actions) < then;
    this.#jump((frame) => isBefore(frame, at), 0);
    // Moves twice: first to count the events up to this moment, then to run and store the last events before it.
    const { index } = this;
    this.#jumpBefore(index);
    this.#stepTo(index);
    while (this.#frame.nextAt(actions) <= at && (this.moment.at < at || this.moment.nth < nth) && this.#takeAlone());
    if (this.#frame.nextAt(actions) > at) this.#frame.pass(at);
    const lastCrash = this.sim.failures.findLastIndex(({ node }) => !this.sim.isUp(node));
    if (lastCrash >= 0) this.#failures = lastCrash;
    if (this.now < at) this.#wanted = { at, nth };
  }

  switchTo(id: number): void {
    const branch = this.branches.find((each) => each.id === id);
    if (!branch || branch === this.#branch) return;
    this.#branch = branch;
    this.#jumpBefore(branch.length);
    this.#stepTo(branch.length);
  }

  // —— changing the run ——

  /** Runs an action now. In the past, this starts a new branch. Returns whether it was possible. */
  act(action: UserAction): boolean {
    if (this.broken !== undefined) return false;
    this.#begin();
    const isPast = this.index < this.#branch.length || this.#frame.acted < this.#branch.actions.length;
    if (isPast) {
      this.#branch = this.#branch.fork(this.branches.length, this.#frame);
      this.branches.push(this.#branch);
    }
    this.#branch.actions.push({ ...this.moment, ...action });
    this.#take();
    return true;
  }

  /** Makes a message arrive `extra` milliseconds later. The action `hold` counts from now, and shared addresses rely on that. */
  delayMessage(id: number, extra: Millis): void {
    const due = this.sim.packets.find((packet) => packet.id === id)?.due ?? this.now;
    this.act({ kind: 'hold', id, by: Number((due - this.now + extra).toFixed(3)) });
  }

  /** Repeats the run with other code up to the same moment, or until the new code fails. */
  reload(modules: Modules): void {
    const moment = this.wantedMoment;
    for (const branch of this.branches) branch.restart(Frame.boot(this.setup, modules));
    this.goTo(moment);
    // Counts the errors of the new code from 0.
    this.#failures = 0;
  }

  // —— internal functions ——

  #begin(): void {
    this.#wanted = undefined;
    this.#failures = this.#frame.sim.failures.length;
  }

  #stepTo(index: number): void {
    this.#begin();
    while (this.index < index && this.#takeAlone());
  }

  /** Runs the next event, and ignores errors of earlier events. */
  #takeAlone(): boolean {
    this.#failures = this.#frame.sim.failures.length;
    return this.#take() !== undefined;
  }

  #isStopped(): boolean {
    return this.broken !== undefined || this.thrown !== undefined;
  }

  /** Moves to a moment `remembered` events before event `index`, so that these events can then be run one by one and stored. */
  #jumpBefore(index: number): void {
    const from = Math.max(0, index - remembered);
    this.#jump((frame) => frame.index < from, from);
  }

  /** Runs from the last stored state before `index` while `goesOn` is true, then starts recording. */
  #jump(goesOn: (frame: Frame) => boolean, index: number): void {
    const frame = this.#branch.near(index);
    for (let passed = 0; goesOn(frame); passed++) {
      if (passed % 64 === 0) this.#about?.(frame);
      const turn = frame.take(this.#branch.actions);
      if (!turn) break;
      this.#branch.pass(frame, turn);
    }
    this.#frame = this.#record(frame);
  }

  /** Returns a copy of the run at the same moment, which records its events. */
  #record(frame: Frame): Frame {
    this.#older = undefined;
    this.#happenings = [];
    this.#known = new Map();
    this.#elections = new Elections();
    for (const node of frame.sim.nodes) {
      const state = frame.sim.state(node);
      if (state) this.#known.set(node, copyPlainData(state));
    }
    return this.#recordOn(frame);
  }

  #recordOn(frame: Frame): Frame {
    const { sim } = frame;
    const boots = [...this.#known].map(
      ([node, state]): TraceEvent<Raft> => ({
        kind: 'boot',
        at: sim.now,
        node,
        saved: copyPlainData(sim.disk(node)),
        state,
      }),
    );
    this.#recorded = { boots, events: [], begins: [] };
    return frame.fork(this.#recorded.events);
  }

  #take(): RunEvent | undefined {
    this.#about?.(this.#frame);
    const { events, begins } = this.#recorded;
    const from = events.length;
    const turn: Taken | undefined = this.#frame.take(this.#branch.actions);
    if (!turn) return undefined;
    this.#branch.pass(this.#frame, turn);
    const marks = events.slice(from);
    begins.push({ index: this.index, from });
    const history = { known: this.#known, elections: this.#elections, past: this.#frame.past };
    const runEvent = toRunEvent(this.index, this.now, turn, marks, history);
    this.#happenings.push(runEvent);
    this.#forgetOld();
    return runEvent;
  }

  /** Removes old events, so that a long run does not fill the memory. */
  #forgetOld(): void {
    if (this.#happenings.length < 2 * remembered) return;
    this.#happenings = this.#happenings.slice(-remembered);
    this.#older = this.#recorded;
    this.#frame = this.#recordOn(this.#frame);
  }
}
