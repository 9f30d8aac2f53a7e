/**
 * Notices that this node may miss changes: it has no leader, it hears the leader but receives no entries, or its handlers wait for the disk.
 * Reads the state in memory, because the durable state of a node with a stalled disk does not change.
 */
import { type Index, leaderOf, type State } from '@weekend/raft';

/** In milliseconds. */
const checkInterval = 1_000;

export class LagDetector {
  readonly #onLag: () => void;
  #timer: NodeJS.Timeout | undefined;
  /** Undefined if no handler has run since the last check. */
  #state: State | undefined;
  /** The index that the leader had committed at the last check. */
  #expectedIndex: Index = 0;

  /** Calls `onLag` once per second while the node is behind. */
  constructor(onLag: () => void) {
    this.#onLag = onLag;
  }

  onTurns(state: State): void {
    this.#state = state;
    this.#timer ??= setInterval(() => this.#check(), checkInterval);
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #check(): void {
    const state = this.#state;
    if (!state || leaderOf(state) === null || state.lastApplied < this.#expectedIndex) this.#onLag();
    this.#expectedIndex = state?.knownCommitIndex ?? this.#expectedIndex;
    this.#state = undefined;
  }
}
