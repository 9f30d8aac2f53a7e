/**
 * Sends AppendEntries to a follower and checks the result against Figure 2. Depending on the milestone, checks only the
 * replies, the replies and the log, or also the committed entries.
 */
import { copyPlainData, findDifference } from '@weekend/protocol';
import { type AppendEntries, type AppendEntriesReply, type Entry, type Index, type Term, termAt } from '@weekend/raft';
import { ofKind } from '../raft/messages.ts';
import { check, failure } from './check.ts';
import { describeAppend, firstDifference, formatLog } from './entries.ts';
import { findWronglyApplied } from './recording-client.ts';
import type { Node } from './test-nodes.ts';
import type { WhyNotMatching } from './texts/followers.en.ts';

export type FollowerRule = 'answers' | 'log' | 'commit';

type Conflict = NonNullable<AppendEntriesReply['conflict']>;

interface Before {
  term: Term;
  log: Entry[];
  commit: Index;
}

export class FollowerChecker {
  readonly node: Node;
  readonly #concern: FollowerRule;
  /** The index up to which a leader of this term has shown that the two logs match. */
  #verified: { term: Term; index: Index } = { term: 0, index: 0 };

  constructor(node: Node, concern: FollowerRule) {
    this.node = node;
    this.#concern = concern;
  }

  hears(message: AppendEntries): void {
    const { state } = this.node;
    const before = { term: state.currentTerm, log: copyPlainData(state.log), commit: state.commitIndex };
    this.node.hears(message.leaderId, message);
    this.#checkReplies(message);
    const reason = whyNotMatching(message, before);
    if (reason) this.#refused(message, before, reason);
    else if (!this.#skippedCommitted(message, before)) this.#accepted(message, before);
    const isOld = message.term < before.term;
    if (reason && !isOld) this.#explained(message, before);
  }

  /** Restarts the node with its saved data, and forgets up to which index the two logs match. */
  crashes(): void {
    this.node.crashes();
    this.#verified = { term: 0, index: 0 };
  }

  /** Checks that the follower replies, because the leader must learn that the logs differ. */
  #explained(message: AppendEntries, before: Before): void {
    const replies = this.#replies();
    check(replies.length > 0, 'no-reply', { node: this.node.me, append: describeAppend(message) });
    for (const { conflict } of replies) if (conflict) this.#checkConflict(conflict, message, before);
  }

  #refused(message: AppendEntries, before: Before, reason: WhyNotMatching): void {
    const { me: node, state } = this.node;
    const [append, log] = [describeAppend(message), formatLog(before.log)];
    const isRefused = this.#replies().every(({ success }) => !success);
    check(isRefused, 'wrong-success', { node, log, append, reason });
    const stays = isPrefix(state.log, before.log) && this.#mayBeGone(state.log.length, message, before);
    check(stays, 'refusal-changed-log', { node, append, before: log, after: formatLog(state.log) });
    this.#commitIs(before.commit, before.commit, message, before);
  }

  /**
   * Returns whether the log may have this length after a refusal. The follower may keep the conflicting entry and all
   * later ones, or delete them.
   */
  #mayBeGone(length: number, { term, prevLogIndex }: AppendEntries, before: Before): boolean {
    if (length === before.log.length) return true;
    return term >= before.term && prevLogIndex <= before.log.length && length === prevLogIndex - 1;
  }

  /**
   * Returns whether the follower answered a message from before its `commitIndex` as etcd does: it changes nothing, and
   * acknowledges its committed entries, which every leader has.
   */
  #skippedCommitted({ prevLogIndex }: AppendEntries, { log, commit }: Before): boolean {
    const { state } = this.node;
    const replies = this.#replies();
    const acknowledgesCommitted =
      replies.length > 0 && replies.every((each) => each.success && each.matchIndex === commit);
    return (
      prevLogIndex < commit &&
      acknowledgesCommitted &&
      state.commitIndex === commit &&
      !findDifference(log, state.log, 'log')
    );
  }

  #accepted(message: AppendEntries, before: Before): void {
    const { me: node } = this.node;
    const { term, prevLogIndex, entries } = message;
    const lastNew = prevLogIndex + entries.length;
    const replies = this.#replies();
    const reply = replies.length > 0 ? ('refused' as const) : ('none' as const);
    const [append, log] = [describeAppend(message), formatLog(before.log)];
    const isAccepted = replies.some(({ success }) => success);
    check(isAccepted, 'wrong-refusal', { node, log, append, reply });
    if (this.#concern === 'answers') return;
    const expected = expectedLog(before.log, message);
    // An entry of this term comes from the same leader, so the two logs match up to there (§5.3, Log Matching).
    const ofThisLeader = expected.at(-1)?.term === term ? expected.length : 0;
    const verified = this.#verified.term === term ? this.#verified.index : 0;
    this.#verified = { term, index: Math.max(lastNew, ofThisLeader, verified) };
    this.#logIs(expected, message, before);
    for (const { success, matchIndex } of replies) if (success) this.#checkMatchIndex(matchIndex, message, before);
    const most = Math.min(message.leaderCommit, Math.max(this.#verified.index, before.commit));
    const least = Math.min(message.leaderCommit, lastNew);
    this.#commitIs(Math.max(before.commit, least), Math.max(before.commit, most), message, before);
  }

  #logIs(expected: readonly Entry[], message: AppendEntries, before: Before): void {
    const { me: node, state } = this.node;
    if (findDifference(expected, state.log, 'log') === undefined) return;
    const logs = { before: formatLog(before.log), log: formatLog(state.log), expected: formatLog(expected) };
    throw failure('wrong-log', {
      node,
      append: describeAppend(message),
      ...logs,
      difference: firstDifference(state.log, expected),
    });
  }

  /** Checks `matchIndex`: a success confirms that the two logs match up to there, also after a crash. */
  #checkMatchIndex(matchIndex: Index, message: AppendEntries, before: Before): void {
    const { me: node, state, disk } = this.node;
    const expected = message.prevLogIndex + message.entries.length;
    const most = Math.max(this.#verified.index, before.commit);
    const values = { node, append: describeAppend(message), found: matchIndex, expected };
    check(matchIndex >= expected && matchIndex <= most, 'wrong-match-index', values);
    const [log, saved] = [state.log.slice(0, matchIndex), (disk.log ?? []).slice(0, matchIndex)];
    check(findDifference(saved, log, 'log') === undefined, 'acknowledged-but-not-saved', {
      node,
      index: matchIndex,
      log: formatLog(log),
      saved: formatLog(saved),
    });
  }

  #commitIs(least: Index, most: Index, message: AppendEntries, before: Before): void {
    if (this.#concern !== 'commit') return;
    const { me: node, state } = this.node;
    const { commitIndex: found } = state;
    const followsRule5 =
      message.leaderCommit > before.commit && found === message.prevLogIndex + message.entries.length;
    check(found >= before.commit, 'commit-index-decreased', {
      node,
      before: before.commit,
      after: found,
      followsRule5,
    });
    // A follower may wait for a message whose `prevLogIndex` has reached `leaderCommit`. The next one usually has.
    const isDelayed = found < least && message.leaderCommit > message.prevLogIndex;
    check(found >= least && found <= most, isDelayed ? 'commit-delayed' : 'wrong-commit-index', {
      node,
      before: { log: formatLog(before.log), commit: before.commit },
      append: describeAppend(message),
      found,
      expected: least,
    });
    const wrong = findWronglyApplied(state);
    if (wrong) throw wrong;
  }

  /** Checks that every reply goes to the sender and contains the follower's own term. */
  #checkReplies({ leaderId: leader }: AppendEntries): void {
    const { me: node, state, sent } = this.node;
    for (const { to, message } of ofKind('AppendEntriesReply', sent)) {
      const { term } = message;
      check(to === leader, 'reply-to-wrong-node', { node, leader, to });
      check(term === state.currentTerm, 'reply-with-wrong-term', { node, to, term, current: state.currentTerm });
    }
  }

  /**
   * §5.3: checks `conflict`, which is optional. It must not lie after `prevLogIndex`, so that the leader goes back after
   * every refusal.
   */
  #checkConflict({ term, index }: Conflict, message: AppendEntries, before: Before): void {
    const { prevLogIndex: most } = message;
    const refusal = { node: this.node.me, log: formatLog(before.log), append: describeAppend(message) };
    check(index >= 1 && index <= most, 'conflict-not-before', { ...refusal, index, most });
    const expected = termAt(before.log, most) ?? null;
    check(term === null || term === expected, 'conflict-with-wrong-term', { ...refusal, term: term ?? 0, expected });
  }

  #replies(): AppendEntriesReply[] {
    return ofKind('AppendEntriesReply', this.node.sent).map(({ message }) => message);
  }
}

/** Returns the expected log, according to Figure 2, AppendEntries receiver 3 and 4. */
export function expectedLog(log: readonly Entry[], { prevLogIndex, entries }: AppendEntries): readonly Entry[] {
  const known = entries.findIndex((entry, i) => log[prevLogIndex + i]?.term !== entry.term);
  if (known < 0) return log;
  return [...log.slice(0, prevLogIndex + known), ...entries.slice(known)];
}

function isPrefix(log: readonly Entry[], whole: readonly Entry[]): boolean {
  return log.length <= whole.length && findDifference(log, whole.slice(0, log.length), 'log') === undefined;
}

/** Returns why the message does not match the log, according to Figure 2, AppendEntries receiver 1 and 2. */
function whyNotMatching(
  { term, prevLogIndex: index, prevLogTerm }: AppendEntries,
  before: Before,
): WhyNotMatching | undefined {
  if (term < before.term) return { kind: 'old-term', term, current: before.term };
  const found = termAt(before.log, index);
  if (found === prevLogTerm) return undefined;
  return found === undefined
    ? { kind: 'no-entry', index }
    : { kind: 'other-term', index, term: found, expected: prevLogTerm };
}
