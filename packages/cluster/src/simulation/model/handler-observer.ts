/** Watches the handlers of all nodes: what each has confirmed to others, what a leader commits, and the compacted entries that they read. */
import type { Address, Protocol } from '@weekend/protocol';
import {
  type Index,
  lastIndex,
  type Members,
  type Message,
  membersAt,
  type Raft,
  type State,
  type Term,
} from '@weekend/raft';
import type { RunContext } from '../run-context.ts';

/** The latest term in which a node has granted a vote or accepted entries, and what it has confirmed in this term. */
interface Confirmed {
  term: Term;
  hasVoted: boolean;
  index: Index;
}

const nothing: Confirmed = { term: 0, hasVoted: false, index: 0 };

const keyOf = (name: Address, folder = ''): string => `${name}/${folder}`;

/** The number of compacted entries that one handler call may read. */
const maxCompactedReads = 20_000;

export class HandlerObserver {
  readonly #run: RunContext;
  /** By the name and the folder of each node. */
  readonly #confirmed = new Map<string, Confirmed>();
  readonly #countingPrototypes = new WeakSet<object>([Array.prototype]);
  #compactedReads = 0;

  constructor(run: RunContext) {
    this.#run = run;
  }

  /** Call this when a message leaves a node. */
  onSent(name: Address, folder: string, message: Message): void {
    const from = keyOf(name, folder);
    const hasVoted = message.kind === 'RequestVoteReply' && message.voteGranted;
    const index = message.kind === 'AppendEntriesReply' && message.success ? message.matchIndex : 0;
    const known = this.#confirmed.get(from) ?? nothing;
    if (!('term' in message) || (!hasVoted && index === 0) || message.term < known.term) return;
    const before = message.term === known.term ? known : nothing;
    this.#confirmed.set(from, {
      term: message.term,
      hasVoted: hasVoted || before.hasVoted,
      index: Math.max(index, before.index),
    });
  }

  observe(protocol: Protocol<Raft>, hasLostData: boolean): Protocol<Raft> {
    return {
      ...protocol,
      start: (me, peers, saved, world) => {
        const state = protocol.start(me, peers, saved, world);
        if (!hasLostData) this.#checkRestart(state);
        return state;
      },
      onMessage: (state, from, message, world) =>
        this.#call(state, () => protocol.onMessage(state, from, message, world)),
      onTimer: (state, timer, world) => this.#call(state, () => protocol.onTimer(state, timer, world)),
    };
  }

  #call(state: State, handle: () => undefined): undefined {
    const { commitIndex } = state;
    const before = membersAt(state).members;
    this.#countReadsOf(state.log);
    this.#compactedReads = 0;
    const result = handle();
    if (this.#compactedReads > maxCompactedReads)
      this.#run.end({ kind: 'compacted', amount: this.#compactedReads, limit: maxCompactedReads });
    const { index, members } = membersAt(state);
    const hasCommitted = state.role.kind === 'leader' && state.commitIndex > commitIndex;
    // The same call may have changed the members, before or after it committed.
    if (hasCommitted && !this.#isConfirmed(state, before) && !this.#isConfirmed(state, members))
      this.#run.fail(
        'commit-without-majority',
        `${state.me}: commitIndex=${state.commitIndex} voters=${before.voters}`,
      );
    const isInLog = index <= (state.snapshot?.lastIndex ?? 0) || 'members' in (state.log[index - 1]?.command ?? {});
    if (!isInLog) this.#run.fail('different-data', `${state.me}: voters=${members.voters} ≠ log[${index}]`);
    return result;
  }

  #isConfirmed({ me, currentTerm, commitIndex, folder }: State, { voters, folders }: Members): boolean {
    const holders = voters.filter((voter) => {
      const key = keyOf(voter, folders?.[voter]);
      const { term, index } = this.#confirmed.get(key) ?? nothing;
      return key === keyOf(me, folder) || term > currentTerm || (term === currentTerm && index >= commitIndex);
    });
    return holders.length > voters.length / 2;
  }

  #checkRestart({ me, currentTerm, votedFor, log, folder }: State): void {
    const { term, hasVoted, index } = this.#confirmed.get(keyOf(me, folder)) ?? nothing;
    if (currentTerm < term || (currentTerm === term && ((hasVoted && votedFor === null) || lastIndex(log) < index)))
      this.#run.fail(
        'forgot-reply',
        `${me}: term=${currentTerm} votedFor=${votedFor} lastIndex=${lastIndex(log)}\n≠ term=${term} voted=${hasVoted} lastIndex≥${index}`,
      );
  }

  /** The prototype of a log returns its compacted entries. */
  #countReadsOf(log: State['log']): void {
    const prototype = Object.getPrototypeOf(log);
    if (this.#run.plan.firstIndex === 0 || this.#countingPrototypes.has(prototype)) return;
    const get = (target: object, key: string | symbol, receiver: unknown): unknown => {
      this.#compactedReads++;
      return Reflect.get(target, key, receiver);
    };
    this.#countingPrototypes.add(Object.getPrototypeOf(Object.setPrototypeOf(log, new Proxy(prototype, { get }))));
  }
}
