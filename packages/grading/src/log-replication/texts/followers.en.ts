/** Mistakes of followers, in English. A log is written as the terms of its entries: `[1, 1, 4]`. */

import type { Values } from '../../raft/texts/values.ts';
import type { MistakeTexts } from '../../texts/texts.ts';

export const followers = {
  'no-reply': ({ node, append }: OnAppend) => ({
    found: `${node} did not reply to ${describe(append)}.`,
    expected: 'a refusal, so that the leader learns that the logs differ.',
    hint: 'Every path through `onAppendEntries` needs a reply. Which one returns without it?',
    onlyIn: 'consistency-check',
  }),
  'election-data-changed': ({ node, handler }: { node: string; handler: string }) => ({
    found: `\`${handler}\` changed the election timer, role, term or vote of ${node}.`,
    expected: 'log replication changes none of them.',
    hint: 'Stage 03 handles the election timer, `role`, `currentTerm` and `votedFor`. Which of them does your code change or save?',
    ...(handler === 'onAppendEntries' && { onlyIn: 'consistency-check' }),
  }),
  'wrong-success': ({ node, log, append, reason }: OnAppend & { log: string; reason: WhyNotMatching }) => ({
    found: `${node} had the log terms ${log} and accepted ${describe(append)}.`,
    expected: `a refusal, because ${whyNot(reason)}.`,
    hint: 'Read steps 1 and 2 of the receiver under "AppendEntries RPC" in Figure 2. When does a follower refuse?',
    hintsOf: 'consistency-check',
    instead: `${node} refuses`,
  }),
  'wrong-refusal': ({
    node,
    log,
    append,
    reply,
    index,
  }: OnAppend & { log: string; reply: 'refused' | 'none'; index: number }) => ({
    found: `${node} had the log terms ${log} and ${reply === 'refused' ? 'refused' : 'did not reply to'} ${describe(append)}.`,
    expected: `success, because ${index === 0 ? '`prevLogIndex` 0 matches every log' : `its entry ${index} has the term \`prevLogTerm\` (${append.prevLogTerm})`}.`,
    hint: 'Steps 1 and 2 of the receiver in Figure 2 name the only reasons to refuse. Which condition does your code use? Does it change the log before this check?',
    hintsOf: 'consistency-check',
    instead: `${node} accepts`,
  }),
  'refusal-changed-log': ({ node, append, before, after }: OnAppend & { before: string; after: string }) => ({
    found: `${node} refused ${describe(append)}. Its log terms changed from ${before} to ${after}.`,
    expected:
      'the log stays the same. The follower may only delete an entry that conflicts with the current leader, and all later entries.',
    hint: 'Do you change the log before both checks have passed, or continue after a refusal?',
  }),
  'wrong-log': ({
    node,
    before,
    append,
    log,
    expected,
    difference,
  }: OnAppend & { before: string; log: string; expected: string; difference: Difference }) => ({
    found: `${node} had the log terms ${before} and received ${describe(append)}. Now the terms are ${log}.`,
    expected: `${expected}. ${differs(difference)}.`,
    hint: 'Read steps 3 and 4 of the receiver in Figure 2. Which entries does a follower keep, delete and append?',
    hintsOf: 'appends-what-is-new',
  }),
  'wrong-match-index': ({
    node,
    before,
    append,
    found,
    expected,
  }: OnAppend & { before: string; found: number; expected: number }) => ({
    found: `${node} accepted ${describe(append)}, and replied with \`matchIndex\` ${found}. Its log terms before were ${before}.`,
    expected: `\`matchIndex\` ${expected}, because this message shows that the two logs agree up to this index.`,
    hint: '`matchIndex` is the index of the last entry that this message confirms. How do you compute it from `prevLogIndex` and `entries`?',
    instead: `accepted up to entry ${expected}`,
  }),
  'acknowledged-but-not-saved': ({ node, index, log, saved }: Values<'node' | 'log' | 'saved', 'index'>) => ({
    found: `${node} acknowledged the entries up to ${index}, with the terms ${log}. But its disk has ${saved === log ? 'other commands' : `the terms ${saved}`}.`,
    expected: 'the entries are saved before the reply, so that a crash cannot undo them.',
    hint: 'After a crash, a node has only the log that it saved. Do you pass the result of `replaceAfter` to `world.save`?',
  }),
  'wrong-commit-index': ({
    node,
    before,
    append,
    found,
    expected,
  }: OnAppend & { before: { log: string; commit: number }; found: number; expected: number }) => ({
    found: `${node} had the log terms ${before.log} and \`commitIndex\` ${before.commit}, and received ${describe(append)} with \`leaderCommit\` ${append.leaderCommit}. Its \`commitIndex\` is now ${found}.`,
    expected: `\`commitIndex\` is ${expected}.`,
    hint: 'Read step 5 of the receiver in Figure 2. For which messages does it run, and which two numbers does it compare?',
    hintsOf: 'follower-commits',
    ...(found < expected && { onlyIn: 'follower-commits' }),
  }),
  'commit-index-decreased': ({ node, before, after }: { node: string; before: number; after: number }) => ({
    found: `The \`commitIndex\` of ${node} went back from ${before} to ${after}.`,
    expected: '`commitIndex` never decreases, because committed entries stay committed.',
    rule: 'Figure 2, Volatile state on all servers',
    hint: 'Look at each line that assigns `commitIndex`. Can the new value be lower than the old one?',
    hintsOf: 'follower-commits',
  }),
  'entries-not-applied': ({ node, commit, applied }: { node: string; commit: number; applied: number }) => ({
    found: `${node} committed entries up to index ${commit}, but applied only ${applied}.`,
    expected:
      'every committed entry is applied. The framework does this and counts in `state.lastApplied`, so do not change that field.',
    rule: 'Figure 2, Rules for All Servers',
    hint: 'Which of your lines changes `state.lastApplied`?',
  }),
  'applied-out-of-order': ({ node, position, index }: { node: string; position: number; index: number }) => ({
    found: `${node} applied entry ${index} in place of entry ${position}.`,
    expected:
      'each committed entry is applied once, in the order of the log. The framework does this and counts in `state.lastApplied`, so do not change that field.',
    rule: 'Figure 2, Rules for All Servers',
    hint: 'Which of your lines changes `state.lastApplied`?',
  }),
  'applied-entry-changed': ({ node, index }: { node: string; index: number }) => ({
    found: `${node} applied entry ${index}, and now its log has a different command there.`,
    expected: 'a committed entry never changes.',
    rule: 'State Machine Safety (§5.4.3)',
  }),
  'reply-to-wrong-node': ({ node, leader, to }: { node: string; leader: string; to: string }) => ({
    found: `${leader} sent an AppendEntries, but ${node} sent the reply to ${to}.`,
    expected: `the reply goes to ${leader}.`,
    hint: 'Look at each reply that you send. Where do its address and its `term` come from?',
  }),
  'reply-with-wrong-term': ({ node, to, term, current }: Values<'node' | 'to', 'term' | 'current'>) => ({
    found: `${node} replied to ${to} with term ${term}, but is in term ${current}.`,
    expected: `term ${current}, because a reply contains the current term of its sender.`,
    hint: 'Look at each reply that you send. Where do its address and its `term` come from?',
    onlyIn: 'consistency-check',
  }),
  'conflict-not-before': ({
    node,
    log,
    append,
    index,
    most,
  }: OnAppend & { log: string; index: number; most: number }) => ({
    found: `${node} had the log terms ${log} and refused ${describe(append)} with \`conflict.index\` ${index}.`,
    expected: `an index from 1 to ${most}. Otherwise the leader sends the same message again.`,
    rule: 'Raft §5.3, "If desired, the protocol can be optimized …"',
    hint: 'Read the comment of `conflict` in `messages.ts`. Which entry of the follower does it describe?',
    onlyIn: 'consistency-check',
  }),
  'conflict-with-wrong-term': ({
    node,
    log,
    append,
    term,
    expected,
  }: OnAppend & { log: string; term: number; expected: number | null }) => ({
    found: `${node} had the log terms ${log} and refused ${describe(append)} with \`conflict.term\` ${term}.`,
    expected: `${expected}, the term of its own entry at that index.`,
    rule: 'Raft §5.3, "If desired, the protocol can be optimized …"',
    hint: 'Read the comment of `conflict` in `messages.ts`. Which entry of the follower does it describe?',
    onlyIn: 'consistency-check',
  }),
} satisfies MistakeTexts;

/** An AppendEntries message with `count` entries. */
export type Append = Values<'from', 'term' | 'prevLogIndex' | 'prevLogTerm' | 'count' | 'leaderCommit'>;

/** The first index at which two logs differ, and the terms there. Null stands for a missing entry. */
export interface Difference {
  index: number;
  found: number | null;
  expected: number | null;
}

interface OnAppend {
  node: string;
  append: Append;
}

/** Returns, for example, `entries 3 to 4`. */
export const content = ({ prevLogIndex, count }: Append): string =>
  count === 0
    ? 'a heartbeat'
    : count === 1
      ? `entry ${prevLogIndex + 1}`
      : `entries ${prevLogIndex + 1} to ${prevLogIndex + count}`;

const describe = (append: Append): string => `${content(append)} from ${append.from}`;

function differs({ index, found, expected }: Difference): string {
  if (found === null) return `Entry ${index} is missing`;
  if (expected === null) return `Entry ${index} must not be there`;
  return found === expected
    ? `Entry ${index} has the wrong command`
    : `Entry ${index} must have term ${expected}, not ${found}`;
}

export type WhyNotMatching =
  | { kind: 'old-term'; term: number; current: number }
  | { kind: 'no-entry'; index: number }
  | { kind: 'other-term'; index: number; term: number; expected: number };

function whyNot(reason: WhyNotMatching): string {
  switch (reason.kind) {
    case 'old-term':
      return `term ${reason.term} is over and the follower is in term ${reason.current}`;
    case 'no-entry':
      return `\`prevLogIndex\` is ${reason.index}, and its log has no such entry`;
    case 'other-term':
      return `its entry ${reason.index} has term ${reason.term}, but \`prevLogTerm\` is ${reason.expected}`;
    default:
      return reason satisfies never;
  }
}
