/** Mistakes of followers, in English. A log is written as the terms of its entries: `[1, 1, 4]`. */

import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import { votes } from '../../03-election/texts/votes.en.ts';

export const followers = {
  'no-reply': ({ node, append }: OnAppend) => ({
    found: `${received(node, append)}. The message does not match the log of ${node}, and ${node} sent no reply.`,
    expected: `${node} replies with \`success: false\`, so that the leader learns that the logs differ.`,
    hint: noReplyHint,
  }),
  'election-data-changed': ({ node, handler, field }: Values<'node' | 'handler'> & ElectionChange) => ({
    found: `\`${handler}\` changed ${field ? electionFields[field] : 'the election timer, role, term or vote'} of ${node}.${field === 'vote' ? ' The change is in `state` or in the data for `world.save`.' : ''}`,
    expected:
      'your code leaves this to the election of stage 03. Log replication changes no role, term, vote or election timer.',
    hint: 'Which of your lines changes or saves this value?',
  }),
  'wrong-success': ({ node, log, append, reason }: OnAppend<'log'> & { reason: WhyNotMatching }) => ({
    found: `${had(node, log)} ${received(node, append)}, with ${position(append, reason)}. ${node} accepted the message.`,
    expected: `${node} refuses, because ${whyNot(reason)}.`,
    hint: 'Which field of this message shows that the follower must refuse? Does your code return after it refuses?',
    hintsOf: 'consistency-check',
    instead: `${node} refuses`,
  }),
  'wrong-refusal': ({ node, log, append, reply }: OnAppend<'log'> & { reply: 'refused' | 'none' }) => ({
    found: `${had(node, log)} ${received(node, append)}, with ${position(append)}. ${node} ${reply === 'refused' ? 'refused the message' : 'sent no reply'}.`,
    expected: `${node} accepts, because ${append.prevLogIndex === 0 ? '`prevLogIndex` 0 matches every log' : `its entry ${append.prevLogIndex} has term ${append.prevLogTerm}`}.`,
    hint:
      reply === 'none'
        ? noReplyHint
        : 'Which values does `onAppendEntries` compare? Why is `success` false in its reply?',
    hintsOf: 'consistency-check',
    instead: `${node} accepts`,
  }),
  'refused-after-other-vote': ({ node, votedFor, leader, term }: Values<'node' | 'votedFor' | 'leader', 'term'>) => ({
    found: `${node} voted for ${votedFor} in term ${term}, but ${leader} won the election. ${leader} sent entries that fit the log of ${node}, and ${node} did not accept them.`,
    expected: `${node} accepts, because a leader needs only a majority of the votes. Otherwise, ${node} gets no entries for the whole term.`,
    hint: 'Does `onAppendEntries` read `state.votedFor`? Decide from the terms and the log.',
    instead: `${node} accepts`,
    suspect: 'onAppendEntries',
  }),
  'refusal-changed-log': ({ node, append, before, after }: OnAppend<'before' | 'after'>) => ({
    found: `${had(node, before)} ${received(node, append)}, and had to refuse the message. But now ${node} has ${terms(after)}.`,
    expected:
      'the log stays the same. A follower deletes entries only from the first one that conflicts with the current leader’s log.',
    hint: 'Do you change the log before both checks have passed, or continue after a refusal?',
  }),
  'wrong-log': ({ node, before, append, log, expected, difference }: WrongLog) => ({
    found: `${had(node, before)} ${received(node, append)}. Now ${node} has ${terms(log)}.`,
    expected: `${node} has ${terms(expected)}. ${differs(difference, append)}.`,
    hint: 'Compare the message with the old log, index by index. After which index does your code put which entries?',
    hintsOf: 'appends-what-is-new',
  }),
  'wrong-match-index': ({ node, append, found, expected }: OnAppend<never, 'found' | 'expected'>) => ({
    found: `${received(node, append)}, with \`prevLogIndex\` ${append.prevLogIndex}. ${node} accepted the message and replied with \`matchIndex\` ${found}.`,
    expected: `\`matchIndex\` is ${expected}, because this message confirms ${expected === 0 ? 'no entry' : `the log up to entry ${expected}, and no further`}.`,
    hint: 'How do you compute `matchIndex` from `prevLogIndex` and `entries`?',
    instead: `the reply has \`matchIndex\` ${expected}`,
  }),
  'acknowledged-but-not-saved': ({ node, index, log, saved }: Values<'node' | 'log' | 'saved', 'index'>) => ({
    found: `${node} replied that it stores the log up to entry ${index}, with ${terms(log)}. But its disk has ${saved === log ? 'other commands in these entries' : terms(saved)}.`,
    expected: `${node} saves the entries in the same handler that replies. Otherwise, a crash loses entries that the leader counts on.`,
    hint: 'Do you pass the result of `replaceAfter` to `world.save`?',
  }),
  'wrong-commit-index': ({ node, before, append, found, expected }: WrongCommitIndex) => ({
    found: `${node} had ${terms(before.log)} and \`commitIndex\` ${before.commit}. ${received(node, append)}, with \`prevLogIndex\` ${append.prevLogIndex} and \`leaderCommit\` ${append.leaderCommit}. Now its \`commitIndex\` is ${found}.`,
    expected: `\`commitIndex\` is ${expected}, because ${whyCommitIndex(append, before.commit, expected)}.`,
    hint: 'Which entries of the follower does this message prove to be committed? Which numbers does your code compare?',
    hintsOf: 'follower-commits',
  }),
  'commit-delayed': ({ node, append, found, expected }: WrongCommitIndex) => ({
    found: `${received(node, append)}, with \`leaderCommit\` ${append.leaderCommit}. Now its \`commitIndex\` is ${found}.`,
    expected: `\`commitIndex\` can already be ${expected}. Your code is safe, but this follower applies entries later than necessary.`,
  }),
  'commit-index-decreased': ({ node, before, after, followsRule5 }: Decreased) => ({
    found: `The \`commitIndex\` of ${node} went back from ${before} to ${after}.`,
    expected: '`commitIndex` never decreases while a node runs, because committed entries stay committed.',
    rule: 'Figure 2, Volatile state on all servers',
    hint: followsRule5
      ? 'The paper’s formula (Figure 2, receiver rule 5) can lower `commitIndex` if a message ends before this index. Keep the old value if it is higher.'
      : 'Look at each line that assigns `commitIndex`. Can the new value be lower than the old one?',
    hintsOf: 'follower-commits',
  }),
  'applied-entry-changed': ({ node, index }: { node: string; index: number }) => ({
    found: `${node} applied entry ${index}, and now its log has a different command there.`,
    expected: 'a committed entry never changes.',
    rule: 'State Machine Safety (§5.4.3)',
  }),
  'reply-to-wrong-node': ({ node, leader, to }: { node: string; leader: string; to: string }) => ({
    found: `${leader} sent an AppendEntries, but ${node} sent the reply to ${to}.`,
    expected: `the reply goes to ${leader}.`,
    hint: 'Which address do you pass to `world.send`?',
  }),
  'reply-with-wrong-term': votes['reply-with-wrong-term'],
  'conflict-not-before': ({ node, append, index, most }: OnAppend<never, 'index' | 'most'>) => ({
    found: `${received(node, append)}, with \`prevLogIndex\` ${most}. ${node} refused. It replied with \`conflict.index\` ${index}.`,
    expected: `\`conflict.index\` is ${most === 1 ? 1 : `between 1 and ${most}`}, because the leader sends the entries from this index next.`,
    rule: 'Raft §5.3, "If desired, the protocol can be optimized …"',
    hint: 'Read the comment of `conflict` in `messages.ts`. Which entry of the follower does it describe?',
  }),
  'conflict-with-wrong-term': ({ node, log, append, term, expected }: WrongConflictTerm) => ({
    found: `${had(node, log)} ${received(node, append)}, with \`prevLogIndex\` ${append.prevLogIndex}. ${node} refused and replied with \`conflict.term\` ${term}.`,
    expected: `\`conflict.term\` is ${expected}, because ${node} has ${expected === null ? 'no entry' : 'this term'} at index ${append.prevLogIndex}.`,
    rule: 'Raft §5.3, "If desired, the protocol can be optimized …"',
    hint: 'Read the comment of `conflict` in `messages.ts`. Which entry of the follower does it describe?',
  }),
} satisfies MistakeTexts;

/** An AppendEntries message with `count` entries. */
export type Append = Values<'from', 'term' | 'prevLogIndex' | 'prevLogTerm' | 'count' | 'leaderCommit'>;

/** The first index at which two logs differ, and the terms there. Null stands for a missing entry. */
export type Difference = { index: number } & Record<'found' | 'expected', number | null>;

type OnAppend<S extends string = never, N extends string = never> = Values<'node' | S, N> & { append: Append };

type WrongLog = OnAppend<'before' | 'log' | 'expected'> & { difference: Difference };

type WrongCommitIndex = OnAppend<never, 'found' | 'expected'> & { before: Values<'log', 'commit'> };

/** `followsRule5`: the formula of Figure 2 gives the same lower value. */
type Decreased = Values<'node', 'before' | 'after'> & { followsRule5?: boolean };

type WrongConflictTerm = OnAppend<'log', 'term'> & { expected: number | null };

const noReplyHint = 'Every path through `onAppendEntries` needs a reply. Which one ends without it?';

const electionFields = { term: 'the term', vote: '`votedFor`', role: 'the role', timer: 'the election timer' };

/** `isWaiting`: the node is now a follower without a leader, so it only waits for its next timeout. */
type ElectionChange = { field?: ElectionField; isWaiting?: boolean };

type ElectionField = keyof typeof electionFields;

/** Returns, for example, `entries 3 to 4`. */
export const content = ({ prevLogIndex, count }: Append): string =>
  count === 0
    ? 'a heartbeat'
    : count === 1
      ? `entry ${prevLogIndex + 1}`
      : `entries ${prevLogIndex + 1} to ${prevLogIndex + count}`;

export const terms = (log: string): string => (log === '[]' ? 'an empty log' : `the log terms ${log}`);

const had = (node: string, log: string): string => `The follower ${node} had ${terms(log)}.`;

const received = (node: string, append: Append): string => `${node} received ${content(append)} from ${append.from}`;

/** Returns the fields of the message that decide whether a follower accepts it. */
export const position = ({ term, prevLogIndex, prevLogTerm }: Append, reason?: WhyNotMatching): string =>
  reason?.kind === 'old-term' ? `\`term\` ${term}` : `\`prevLogIndex\` ${prevLogIndex}, \`prevLogTerm\` ${prevLogTerm}`;

function differs({ index, found, expected }: Difference, { prevLogIndex, count }: Append): string {
  if (expected === null)
    return `The log ends before index ${index}. A conflict removes all later entries, and no entry is added twice`;
  if (found === expected) return `Entry ${index} has the right term, but the command of another entry`;
  return index > prevLogIndex && index <= prevLogIndex + count
    ? `Entry ${index} must be the entry that the leader sent for index ${index}, with term ${expected}`
    : `Entry ${index} stays as it was, because nothing in the message conflicts with it`;
}

function whyCommitIndex({ prevLogIndex, count, leaderCommit }: Append, before: number, expected: number): string {
  if (leaderCommit <= before) return `\`leaderCommit\` ${leaderCommit} commits nothing new`;
  if (leaderCommit === expected)
    return `the leader has committed up to entry ${expected}, and this message confirms the log at least that far`;
  if (prevLogIndex + count > expected) return 'a message that the follower must refuse commits nothing';
  return `this message confirms the log only up to index ${prevLogIndex + count}. Later entries may differ from the leader’s`;
}

export type WhyNotMatching =
  | { kind: 'old-term'; term: number; current: number }
  | { kind: 'no-entry'; index: number }
  | { kind: 'other-term'; index: number; term: number; expected: number };

function whyNot(reason: WhyNotMatching): string {
  switch (reason.kind) {
    case 'old-term':
      return `it is already in term ${reason.current}`;
    case 'no-entry':
      return `its log has no entry ${reason.index}`;
    case 'other-term':
      return `its entry ${reason.index} has term ${reason.term}, not term ${reason.expected}`;
    default:
      return reason satisfies never;
  }
}
