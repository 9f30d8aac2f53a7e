/** Mistakes of leaders, in English. A log is written as the terms of its entries: `[1, 1, 4]`. */
import type { Role } from '@weekend/raft';
import { list } from '../../../texts/english.ts';
import type { MistakeText, MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import { type Append, content, type Difference, terms } from './followers.en.ts';

export const leaders = {
  // commands
  'entry-not-saved': ({ node, log, saved }: { node: string; log: string; saved: string }) => ({
    found: `The leader ${node} has ${terms(log)}. But its disk has ${saved === log ? 'other commands in these entries' : terms(saved)}.`,
    expected: 'the disk has the same log. The leader saves every entry that it appends, so that a crash loses none.',
    hint: 'Do you pass the result of `replaceAfter` to `world.save`?',
    suspect: 'onCommand',
  }),
  'new-leader-lost-entries': ({ node, before, after }: { node: string; before: string; after: string }) => ({
    found: `${node} had ${terms(before)} and won an election. Now ${node} has ${terms(after)}.`,
    expected: 'a new leader keeps all its entries, because each of them may already be committed.',
    hint: 'Which line changes existing entries on a leader? Look for `replaceAfter`, `splice` and assignments.',
    suspect: 'onElected',
  }),
  'command-accepted': ({ node, role, index }: { node: string; role: Role['kind']; index: number }) => ({
    found: `${node} is a ${role}, and a client sent it a command. \`onCommand\` returned ${index}.`,
    expected: '`onCommand` returns null, because only a leader accepts commands.',
    hint: '`onCommand` runs in every role. Do you check the role first?',
  }),
  'command-appended': ({
    node,
    role,
    before,
    after,
  }: Values<'node' | 'before' | 'after'> & { role: Role['kind'] }) => ({
    found: `${node} is a ${role}. A client sent it a command, and its log terms changed from ${before} to ${after}.`,
    expected: 'the log stays the same, because only a leader appends commands.',
    hint: '`onCommand` runs in every role. Do you check the role first?',
  }),
  'appended-command-differs': ({ node, index, path }: { node: string; index: number; path: string }) => ({
    found: `On ${node}, \`onCommand\` returned the index ${index}. But this entry has another \`${path}\` than the command that \`onCommand\` received.`,
    expected:
      'the new entry contains the whole command, unchanged. The nodes later apply only what the entry contains.',
    hint: 'Does your `onCommand` build a new command? Which fields does it leave out or change?',
    hintsOf: 'leader-appends',
  }),
  'command-not-appended': ({ node, term, end, returned, log }: NotAppended) => ({
    found: `${node} was the leader of term ${term} and had ${end} entries. Then a client sent a command. \`onCommand\` returned ${returned && typeof returned === 'object' ? 'an object' : returned}, and now ${node} has ${terms(log)}.`,
    expected: `${node} appends the command as entry ${end + 1} with term ${term}, and \`onCommand\` returns its index, ${end + 1}. The followers get the command only from this log.`,
    hint:
      returned === null || returned === undefined
        ? `A leader accepts every command. When does your \`onCommand\` return ${returned === null ? 'null' : 'nothing'}?`
        : returned === end + 1
          ? 'Do you save one new entry after the last one, with the current term and the client’s command?'
          : 'Do you append every command, and return the index of its entry? After `world.save`, `state.log` already contains it.',
    hintsOf: 'leader-appends',
  }),
  'leader-log-replaced': ({ node, term, before, after }: Values<'node' | 'before' | 'after', 'term'>) => ({
    found: `${node} is the leader of term ${term} and had ${terms(before)}. Then ${node} ${before === after ? 'replaced the command in one of these entries' : `changed its log, and now has ${terms(after)}`}.`,
    expected:
      'a leader only appends to its log. It never changes or deletes an entry, even one that is not committed yet.',
    rule: 'Leader Append-Only (§5.3)',
    hint: 'Which line changes existing entries on a leader? Look for `replaceAfter`, `splice` and assignments.',
  }),

  // messages
  'no-heartbeat-timer': ({ node }: { node: string }) => ({
    found: `The heartbeat timer of ${node}, the leader, is not running.`,
    expected: 'the timer is running. The framework sets this timer, so do not clear it.',
  }),
  'no-append-entries': ({ node, to, event }: { node: string; to: string; event: 'elected' | 'heartbeat' }) => ({
    found: `${event === 'elected' ? `${node} won the election` : `The heartbeat timer of the leader ${node} fired`}. But ${node} sent no AppendEntries to ${to}.`,
    expected: `${node} sends an AppendEntries to every follower, even without new entries. Otherwise, ${to} starts an election.`,
    hint: 'When does your `sendEntries` return without a message?',
  }),
  'heartbeats-delayed': ({ node, heartbeats }: { node: string; heartbeats: number }) => ({
    found: `The leader ${node} kept receiving replies for 10 heartbeat intervals. In that time, ${node} sent ${heartbeats} heartbeats.`,
    expected: `${node} sends a heartbeat in each interval. A reply must not delay the next heartbeat.`,
    hint: 'Where do you set the timer `heartbeat`? A new value replaces the time that was left.',
  }),
  'messages-without-end': ({ node, messages, refused }: Endless) => ({
    found: `${node}, the leader, sent ${messages} messages between two heartbeats.`,
    expected: 'the leader waits until it has something new to send. Otherwise, each reply causes another message.',
    hint: 'After which replies does your leader send another message?',
    ...(refused && {
      found: `${refused.follower} refused \`prevLogIndex\` ${refused.prevLogIndex}, but the leader ${node} did not go back in its log. It sent ${messages} messages between two heartbeats.`,
      expected: `${node} lowers \`nextIndex\` after a refusal, and only then sends again. Otherwise, the follower refuses the same message again.`,
      hint: 'Do you store a lower value in `nextIndex[from]` before you send again? Does `sendEntries` use this value?',
    }),
  }),
  'sent-to-no-peer': ({ node, to, append }: Sent) => ({
    found: `${node}, the leader, sent ${content(append)} to ${to}.`,
    expected: 'only the other nodes of the cluster receive AppendEntries.',
  }),
  'wrong-sender': ({ node, term, to, append }: Sent) => ({
    found: `${node} is the leader of term ${term}. Its AppendEntries to ${to} has ${append.term === term ? `\`leaderId\` ${append.from}` : `\`term\` ${append.term}`}.`,
    expected: `${append.term === term ? `\`leaderId\` is ${node}, the name` : `\`term\` is ${term}, the current term`} of the sender.`,
    hint: 'Compare your message with the example in step 4 of the task.',
    suspect: 'sendEntries',
  }),
  'wrong-previous-entry': ({ node, to, append, expected }: Sent & { expected: number | null }) => ({
    found: `The leader ${node} sent an AppendEntries to ${to}, with \`prevLogIndex\` ${append.prevLogIndex} and \`prevLogTerm\` ${append.prevLogTerm}.`,
    expected:
      expected === null
        ? `\`prevLogIndex\` is 0 or an index in the log of ${node}. That log has no entry ${append.prevLogIndex}.`
        : `\`prevLogTerm\` is ${expected}, because ${append.prevLogIndex === 0 ? 'there is no previous entry' : `entry ${append.prevLogIndex} in the log of ${node} has term ${expected}`}.`,
    hint:
      expected === null
        ? 'Is `prevLogIndex` the index before `nextIndex[peer]`? Can `nextIndex` be too high?'
        : 'Is `prevLogTerm` the result of `termAt` for this `prevLogIndex`?',
    hintsOf: 'sends-what-is-missing',
    suspect: 'sendEntries',
  }),
  'wrong-entries': ({ node, to, append, difference: { index, found, expected }, copied }: WrongEntries) => ({
    found: `The leader ${node} sent an AppendEntries with \`prevLogIndex\` ${append.prevLogIndex} to ${to}. Where entry ${index} belongs, the message has ${copied > 0 ? `entry ${copied} of the leader’s log` : `an entry of term ${found} that is not in the leader’s log`}.`,
    expected: `the message has ${expected === null ? 'nothing' : `entry ${index}`} there. \`entries\` continues the log directly after \`prevLogIndex\`, without a gap. The events below also number the entries of a message from its \`prevLogIndex\`, as the follower does.`,
    hint: 'Does `entriesAfter` get this `prevLogIndex`, and do you send its whole result?',
    hintsOf: 'sends-what-is-missing',
  }),
  'wrong-leader-commit': ({ node, to, append, commit }: Sent & { commit: number }) => ({
    found: `The leader ${node} has \`commitIndex\` ${commit}. But it sent \`leaderCommit\` ${append.leaderCommit} to ${to}.`,
    expected: `\`leaderCommit\` is at most ${commit}. Followers must commit only what the leader has committed.`,
    hint: 'Compare your message with the example in step 4 of the task.',
    suspect: 'sendEntries',
  }),
  'entries-sent-again': ({ node, to, append }: Sent) => ({
    found: `${to} has acknowledged the whole log of the leader ${node}. Many heartbeats later, ${node} still sends ${content(append)} to ${to}.`,
    expected: `${node} sends a heartbeat without entries, because ${to} already has all entries.`,
    hint: 'Does each successful reply raise `nextIndex`, and does `sendEntries` use it?',
    suspect: 'onAppendEntriesReply',
  }),
  'entry-never-sent': (values: NeverSent) => {
    const { node, follower, index, heartbeats, last } = values;
    return {
      found: `The follower ${follower} needs entry ${index} from the leader ${node}. After ${heartbeats} heartbeats, ${follower} still does not have this entry.${describeLastMessage(node, follower, last)}`,
      ...explainLag(values),
    };
  },
  'old-reply-counted': ({ node, follower, term, replyTerm, matchIndex }: OldReply) => ({
    found: `${node} is the leader of term ${term}. A late reply of term ${replyTerm} arrived from ${follower}, and ${node} raised its \`matchIndex\` to ${matchIndex}.`,
    expected: `${node} ignores the reply, because both logs can have changed since term ${replyTerm}. Otherwise, ${node} counts entries that ${follower} does not have, and a committed write can be lost.`,
    hint: 'Does `onAppendEntriesReply` return whenever `message.term` is not the current term?',
    hintsOf: 'repairs-logs',
    instead: `${node} ignores this reply`,
    suspect: 'onAppendEntriesReply',
  }),

  // committing
  'committed-without-majority': ({ node, term, size, index, holders }: TooFewHolders) => ({
    found: `${node} is the leader of term ${term}, in a cluster of ${size} nodes. ${stored(node, index, holders)} But ${node} committed entry ${index}.`,
    expected: `${node} waits until ${Math.floor(size / 2) + 1} of the ${size} nodes store entry ${index}. Otherwise, the next leader may not have this entry.${2 * holders.length === size ? ' Exactly half of the nodes is not a majority.' : ''}`,
    rule: 'Raft §5.3: a leader commits an entry of its own term when a majority has stored it',
    hint: 'Which nodes does your code count, and how many does it require? Does `matchIndex` contain only what each follower acknowledged in this term?',
    hintsOf: 'commits-by-majority',
  }),
  'committed-older-term': ({ node, term, index, entryTerm }: Values<'node', 'term' | 'index' | 'entryTerm'>) => ({
    found: `${node} is the leader of term ${term}. Entry ${index} is from the older term ${entryTerm}. A majority has accepted it, but not all nodes. ${node} committed this entry.`,
    expected: `${node} waits until a majority has stored an entry of term ${term}. Until then, a node without entry ${index} may have a last term above ${entryTerm}. That node could win an election, and overwrite the entry.`,
    rule: 'Raft §5.4.2, Figure 8',
    hint: 'Compare this run with the cases C and D of step 6. Which node could still win an election, and why?',
    hintsOf: 'only-its-own-term',
  }),
  'entry-with-new-term': ({ node, index, term, found }: Values<'node', 'index' | 'term' | 'found'>) => ({
    found: `${node} became the leader with entry ${index} of term ${term}. It sent this entry with term ${found}.`,
    expected: 'an entry keeps its term. Only with the original term can nodes see which entry it is.',
    rule: 'Raft §5.4.2: entries keep their original term',
    hint: 'Where does your leader create entries, and where does it only copy them? Which of the two sets a term?',
  }),
  'majority-not-committed': ({ node, size, index, commit, last = index, holders }: NotCommitted) => ({
    found: `${size === 1 ? `The leader ${node} is the only node, and has appended entry ${index}.` : `${node} is the leader of a cluster of ${size} nodes${last > index ? `, and its log continues up to entry ${last}` : ''}. ${holders ? stored(node, index, holders) : `A majority has stored entry ${index}.`}`} But the \`commitIndex\` of ${node} is ${commit}.`,
    expected: `\`commitIndex\` is ${index}, because ${size === 1 ? 'one node is a majority here' : `${holders?.length ?? 'more than half'} of ${size} nodes are a majority`}. Entry ${index} has the leader’s own term.`,
    hint:
      size === 1
        ? 'A single node receives no replies. Does `onCommand` commit, and is one node a majority in your count?'
        : `Does your code try to commit after each successful reply? What is in \`matchIndex\`, and which index does your code choose? How many nodes must store this index, including the leader?${isMisorderedAsText(index, last) ? ` If you use \`sort()\`, pass a comparator. Otherwise, ${last} comes before ${index}.` : ''}`,
    suspect: size === 1 ? 'onCommand' : 'onAppendEntriesReply',
  }),
  'commit-not-announced': ({ node, index, follower, known, heartbeats, sent, despite }: Unannounced) => ({
    found: `The leader ${node} committed entry ${index}. ${despite === 'restart' ? `Then ${follower} restarted, so its \`commitIndex\` began at 0 again. ` : ''}${despite === 'writes' ? 'Then a new write arrived before each heartbeat. ' : ''}After ${heartbeats} heartbeats, the \`commitIndex\` of the follower ${follower} is still ${known}.${typeof sent === 'number' ? ` The last AppendEntries to ${follower} had \`leaderCommit\` ${sent}.` : ''}`,
    expected: `${follower} commits entry ${index} too. For this, ${node} sends its \`commitIndex\` as \`leaderCommit\` in every AppendEntries.`,
    hint: 'Which value do you send as `leaderCommit`, also in a heartbeat?',
    suspect: 'sendEntries',
    instead: `the message has \`leaderCommit\` ${index}${despite === 'writes' ? ' or higher' : ''}`,
  }),
  'older-entries-not-committed': ({ node, index, commit }: { node: string; index: number; commit: number }) => ({
    found: `The leader ${node} appended entry ${index} in its current term, and a majority has stored this entry. But the \`commitIndex\` of ${node} is ${commit}.`,
    expected: `\`commitIndex\` is ${index}. A majority is enough for an entry of the current term, whatever the terms of the entries before it.`,
    hint: 'Of which entry does your code check the term? Does it stop at an older entry, before it reaches the entry of the current term?',
    suspect: 'onAppendEntriesReply',
  }),
} satisfies MistakeTexts;

function explainLag(values: NeverSent): Omit<MistakeText, 'found'> {
  const { node, follower, index, last, overcounted, next, ignoresNextIndex, isReelected } = values;
  const reset = isReelected ? ' If you added fields to `state`, does `onElected` reset them?' : '';
  const inReply = { hintsOf: 'repairs-logs', suspect: 'onAppendEntriesReply' };
  const inSend = { hintsOf: 'sends-what-is-missing', suspect: 'sendEntries' };
  if (overcounted)
    return {
      expected: `\`matchIndex\` of ${follower} is ${overcounted.acknowledged}. ${node} set it to ${overcounted.matchIndex}, which counts entries that ${follower} has not confirmed.`,
      ...(overcounted.isInitial
        ? { hint: 'Which `matchIndex` does your `onElected` set?', hintsOf: 'leader-appends', suspect: 'onElected' }
        : {
            hint: `Does only a successful reply raise \`matchIndex[from]\`, and only to \`message.matchIndex\`?${reset}`,
            ...inReply,
          }),
    };
  if (ignoresNextIndex)
    return {
      expected: `${node} starts each message at the \`nextIndex\` of ${follower}.${last && last.prevLogIndex < index ? ` In this test, ${follower} gets only the first entries of a long message.` : ''}`,
      hint: 'Does `sendEntries` use the index before `nextIndex[peer]` for `prevLogIndex`, `prevLogTerm` and `entries`?',
      ...inSend,
    };
  if (next)
    return {
      expected: `${node} raises \`nextIndex\` from ${next} to ${index}. ${follower} gets only the first entries of a long message, and has acknowledged entry ${index - 1}.`,
      hint: `Does each successful reply raise \`nextIndex[from]\`?${reset}`,
      ...inReply,
    };
  if (last && last.prevLogIndex >= index)
    return {
      expected: `${node} goes back to \`prevLogIndex\` ${index - 1}, because ${follower} refuses any higher one.`,
      hint: `What is \`nextIndex[from]\` after each reply? Does each refusal lower it, down to ${index}?${reset}`,
      ...inReply,
    };
  return {
    expected: `${node} keeps sending entry ${index} until ${follower} has accepted it. Otherwise, ${follower} stays behind.`,
    hint: `In \`sendEntries\`, is \`nextIndex[peer]\` ${index}, and does the message contain this entry?${reset}`,
    ...inSend,
  };
}

function describeLastMessage(node: string, follower: string, last: NeverSent['last']): string {
  if (last === null) return ` ${node} no longer sends messages to ${follower}.`;
  return isKnown(last)
    ? ` In its last message to ${follower}, ${node} sent ${content(last)}, with \`prevLogIndex\` ${last.prevLogIndex}.`
    : '';
}

/** Returns whether the student's code has sent this message. The framework turns an index that is NaN into 0. */
export const isKnown = (last: NeverSent['last']): last is Append => Boolean(last?.count || last?.prevLogIndex);

export const isMisorderedAsText = (lower: number, higher: number): boolean => String(lower) > String(higher);

/** `refused`: the refusal after which the leader sent again without going back. */
type Endless = Values<'node', 'messages'> & { refused?: Values<'follower', 'prevLogIndex'> };

/** A message that a leader sent, with the leader's term. */
export type Sent = Values<'node' | 'to', 'term'> & { append: Append };

/** `copied`: the index that the wrong entry has in the leader's log, or 0. */
type WrongEntries = Sent & { difference: Difference; copied: number };

type NotAppended = Values<'node' | 'log', 'term' | 'end'> & { returned: unknown };

type Lagging<Numbers extends string = never> = Values<'node' | 'follower', 'index' | 'heartbeats' | Numbers>;
type Unannounced = Lagging<'known'> & { sent: number | null; despite?: 'restart' | 'writes' };

/** `last`: the last message to the follower, or null if the last heartbeat left it out. */
export type NeverSent = Lagging & {
  overcounted?: { matchIndex: number; acknowledged: number; isInitial?: boolean };
  /** The follower's `nextIndex`, if a successful reply has not raised it. */
  next?: number;
  /** Whether the last message did not begin at `nextIndex`, so that the follower did not get the entry. */
  ignoresNextIndex?: boolean;
  isReelected?: boolean;
  last?: Append | null;
};

type OldReply = NeverSent & Values<never, 'term' | 'replyTerm' | 'matchIndex'>;

/** `holders`: the leader if it has saved the entry, and the followers that have acknowledged it in this term. */
type TooFewHolders = Values<'node', 'term' | 'index' | 'size'> & { holders: string[] };

type NotCommitted = Values<'node', 'size' | 'index' | 'commit'> & { last?: number; holders?: string[] };

function stored(leader: string, index: number, holders: readonly string[]): string {
  const others = holders.filter((node) => node !== leader);
  const followers = `${others.length === 0 ? 'no follower' : list(others)} ${others.length > 1 ? 'have' : 'has'}`;
  return `${leader} has ${holders.includes(leader) ? '' : 'not '}saved entry ${index}. In the current term, ${followers} accepted this entry.`;
}
