/**
 * Runs the reads that can be large or numerous: long lists, large values, and the reads of blocking queries. They wait in a queue, and
 * equal ones share a result. A node serves a large list from its own keys, so that the leader only confirms its index.
 */
import { type LockResult, type ReadResult, RequestFailed, type RetryingClient } from '@weekend/client/gateway';
import { findDifference } from '@weekend/protocol';
import { isLockRead, type LockOperation, type Read, type State } from '@weekend/raft';
import { largeSize, maxBytesInProgress, shortListSize, smallSize } from '../limits.ts';
import { sizeOfLockOperation, sizeOfRead } from './read-size.ts';
import { WorkQueue } from './work-queue.ts';

/** The time between two checks whether this node has caught up, in milliseconds. */
const catchUpInterval = 5;

export class SharedReads {
  /** The state of this node. Undefined until it has started. */
  state: State | undefined;
  readonly #store: RetryingClient;
  readonly #holdTimeout: number;
  /** Stale reads have their own queue, so that they never wait behind reads that wait for a leader. */
  readonly #local: WorkQueue;
  readonly #forwarded: WorkQueue;
  /** The last estimate. All watchers of a prefix need it at the same time. */
  #estimate = { of: '', size: 0 };
  /** The last large result. The garbage collector may free it. */
  #last: { of: string; result: WeakRef<ReadResult> } | undefined;

  constructor(store: RetryingClient, holdTimeout: number) {
    this.#store = store;
    this.#holdTimeout = holdTimeout;
    this.#local = new WorkQueue(holdTimeout);
    this.#forwarded = new WorkQueue(holdTimeout);
  }

  /** Returns whether the read is so cheap that it needs no queue. */
  isSmall(read: Read): boolean {
    if (read.kind === 'get') return sizeOfRead(this.state, read) < smallSize;
    // A follower can be behind. A list that it forwards to the leader can then be much longer than its own keys suggest.
    const usesOwnKeys = read.mode === 'stale' || this.state?.role.kind === 'leader';
    return usesOwnKeys && sizeOfRead(this.state, read, shortListSize) < shortListSize;
  }

  async read(given: Read): Promise<ReadResult> {
    const size = this.#sizeOf(given);
    const read: Read = size < maxBytesInProgress ? given : { ...given, mode: 'stale' };
    if (read.mode !== given.mode) await this.catchUp();
    const queue = read.mode === 'stale' ? this.#local : this.#forwarded;
    return queue.run(JSON.stringify(read), size, async (timeout) => {
      const result = await this.#store.read(read, timeout);
      // Lets the node send its heartbeats before the callers encode a large result.
      if (size >= maxBytesInProgress) await pause(catchUpInterval);
      return size < largeSize ? result : this.#reuseLast(read, result);
    });
  }

  /** Runs an operation on sessions, or a transaction. Only reads share their result. */
  runLockOperation(ask: LockOperation): Promise<LockResult> {
    const size = sizeOfLockOperation(this.state, ask);
    if (isLockRead(ask))
      return this.#forwarded.run(JSON.stringify(ask), size, (timeout) => this.#store.readLocks(ask, timeout));
    if (size < smallSize) return this.#store.lock(ask, this.#holdTimeout);
    return this.#forwarded.run(ask, size, (timeout) => this.#store.lock(ask, timeout));
  }

  /** Waits until this node has applied every write that was acknowledged before the call (dissertation, 6.4). */
  catchUp(): Promise<State> {
    return this.#forwarded.run('catch up', 0, async (timeout) => {
      const deadline = performance.now() + timeout;
      // The result of a transaction that only reads has the index of the leader's last applied entry.
      const { index } = await this.#store.readLocks({ kind: 'transaction', operations: [] }, timeout);
      while (!this.state?.hasCaughtUp || this.state.lastApplied < index) {
        if (performance.now() > deadline) throw new RequestFailed('this node is behind the leader');
        await pause(catchUpInterval);
      }
      return this.state;
    });
  }

  /** Returns the last large result instead of an equal one, because its responses are encoded already. */
  #reuseLast(read: Read, result: ReadResult): ReadResult {
    const of = JSON.stringify([read, { ...result, pairs: [] }]);
    const last = of === this.#last?.of ? this.#last.result.deref() : undefined;
    if (last && !findDifference(last.pairs, result.pairs, 'pairs')) return last;
    this.#last = { of, result: new WeakRef(result) };
    return result;
  }

  #sizeOf(read: Read): number {
    const of = `${this.state?.lastApplied} ${JSON.stringify(read)}`;
    if (of !== this.#estimate.of) this.#estimate = { of, size: sizeOfRead(this.state, read) };
    return this.#estimate.size;
  }
}

const pause = (duration: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, duration));
