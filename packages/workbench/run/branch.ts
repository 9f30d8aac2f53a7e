/** One branch of the history: its actions, its length, and copies of the state from which it can continue. */
import type { Action } from './action.ts';
import type { Frame, Taken } from './frame.ts';

/** The initial number of events between two stored copies of the state. It doubles when there are too many copies. */
const spacing = 1024;
const maxKeyframes = 640;

export class Branch {
  readonly id: number;
  /** The branch from which this one started, and after which event. Undefined for the first branch. */
  readonly origin: { branch: number; index: number } | undefined;
  /** All actions, including those before this branch started. */
  readonly actions: Action[];
  /** The number of events so far. */
  length: number;
  /** The positions of events that are manual actions. */
  actionIndexes: number[] = [];
  #keyframes: Frame[];
  #spacing = spacing;

  constructor(id: number, first: Frame, origin?: { branch: number; index: number }, actions: Action[] = []) {
    this.id = id;
    this.origin = origin;
    this.actions = actions;
    this.length = first.index;
    this.#keyframes = [first];
  }

  /** Returns a new branch that starts at `now` and has the same history before it. */
  fork(id: number, now: Frame): Branch {
    const origin = { branch: this.id, index: now.index };
    const [first = now] = this.#keyframes;
    const fork = new Branch(id, first, origin, this.actions.slice(0, now.acted));
    fork.#keyframes = this.#keyframes.filter(({ index }) => index <= now.index);
    fork.#spacing = this.#spacing;
    fork.length = now.index;
    fork.actionIndexes = this.actionIndexes.filter((index) => index <= now.index);
    return fork;
  }

  /** Returns a copy of the last stored state that is not after this event. */
  near(index: number): Frame {
    const found = this.#keyframes.findLast((keyframe) => keyframe.index <= index) ?? this.#keyframes[0];
    if (!found) throw new Error('Cannot go back: the first event of this branch is missing');
    return found.fork();
  }

  /** Records an event. Stores a copy of the state if enough events have passed since the last copy. */
  pass(frame: Frame, taken: Taken): void {
    if (taken.kind === 'action' && frame.index > (this.actionIndexes.at(-1) ?? 0)) this.actionIndexes.push(frame.index);
    this.length = Math.max(this.length, frame.index);
    const last = this.#keyframes.at(-1);
    if (last === undefined || frame.index < last.index + this.#spacing) return;
    this.#keyframes.push(frame.fork());
    if (this.#keyframes.length <= maxKeyframes) return;
    this.#spacing *= 2;
    this.#keyframes = this.#keyframes.filter((_, place) => place % 2 === 0);
  }

  /** Forgets the events after the first `length`. */
  truncate(length: number): void {
    this.length = length;
    this.#keyframes = this.#keyframes.filter(({ index }) => index <= length);
    this.actionIndexes = this.actionIndexes.filter((index) => index <= length);
  }

  /** Removes all stored states after the code has changed, and keeps the actions. */
  restart(first: Frame): void {
    this.#keyframes = [first];
    this.#spacing = spacing;
    this.length = 0;
    this.actionIndexes = [];
  }
}
