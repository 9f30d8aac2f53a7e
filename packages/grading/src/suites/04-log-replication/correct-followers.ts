/** Followers for the tests of a leader. They follow Figure 2 exactly, with some allowed variations. */
import type { Address } from '@weekend/protocol';
import {
  type AppendEntries,
  type AppendEntriesReply,
  type Entry,
  type Index,
  lastIndex,
  type Term,
  termAt,
} from '@weekend/raft';
import { expectedLog } from './follower-checker.ts';

export interface FollowerBehaviour {
  /** Whether a refusal contains its reason (§5.3). */
  hints?: boolean;
  /** The value of `matchIndex` in a refusal, where it has no meaning. */
  matchIndexOfNo?: number;
  /** The maximum number of entries that the follower accepts from one message. */
  most?: number;
}

export class CorrectFollower {
  readonly me: Address;
  log: Entry[];
  commitIndex: Index = 0;
  behaviour: FollowerBehaviour;

  constructor(me: Address, log: readonly Entry[], behaviour: FollowerBehaviour = {}) {
    this.me = me;
    this.log = [...log];
    this.behaviour = behaviour;
  }

  answer(message: AppendEntries): AppendEntriesReply {
    const { term, prevLogIndex, prevLogTerm } = message;
    const { matchIndexOfNo = 0, hints, most } = this.behaviour;
    if (termAt(this.log, prevLogIndex) !== prevLogTerm) {
      const conflict = hints ? { conflict: this.#conflictAt(prevLogIndex) } : {};
      return { kind: 'AppendEntriesReply', term, success: false, matchIndex: matchIndexOfNo, ...conflict };
    }
    const entries = message.entries.slice(0, most);
    this.log = [...expectedLog(this.log, { ...message, entries })];
    const matchIndex = prevLogIndex + entries.length;
    this.commitIndex = Math.max(this.commitIndex, Math.min(message.leaderCommit, matchIndex));
    return { kind: 'AppendEntriesReply', term, success: true, matchIndex };
  }

  #conflictAt(index: Index): { term: Term | null; index: Index } {
    const term = termAt(this.log, index);
    if (term === undefined) return { term: null, index: lastIndex(this.log) + 1 };
    const first = this.log.findIndex((entry) => entry.term === term);
    return { term, index: first + 1 };
  }
}
