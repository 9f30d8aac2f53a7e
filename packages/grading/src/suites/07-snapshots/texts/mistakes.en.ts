/** The mistakes of stage 07 in English. This file defines their ids and values. */

import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import type { FieldValue, WrongField } from '../wrong-field.ts';

/** The values of a mistake of one node: its name, and these numbers. */
type Of<Names extends string> = Values<'node', Names>;

/** `matched` is null if the node sent no successful reply. */
type Confirmed = Of<'lastIndex'> & { matched: number | null };

/** `found` is null if the value is missing. */
type Numbers = { found: number | null; expected: number };

type OlderSnapshot = Of<'applied' | 'lastIndex'> & WrongField;

type NotInstalled = Confirmed & Of<'lastApplied'> & { hadEntries?: boolean; parts?: number };

type OlderLeader = Of<'oldTerm' | 'term'>;

type Transfer = { peer: string; sent: number | null; fault: keyof typeof faults | null };

const faults = {
  lost: 'In this test, the network can lose parts. ',
  twice: 'A reply of the follower arrived twice. ',
  restart: 'The follower restarted and lost the parts that it had. ',
};

const requestHint =
  'Which request does `onInstallSnapshotReply` store? Which one does `sendSnapshot` read, and which `chunk` does it send? Only the latest request of this follower for this snapshot should decide.';

const dueHint =
  'What are `state.lastApplied` and the end of the previous snapshot (0 if there is none)? Does `take` return a snapshot exactly when their difference has reached `state.compactAfter`?';

const meanings: Record<string, string> = {
  pairs: ' (the keys)',
  graves: ' (the deleted keys)',
  changedAt: ' (the last entry that changed a key)',
};

const named = (field: string): string => `\`${field}\`${meanings[field.split('.').at(-1) ?? ''] ?? ''}`;

const is = (value: FieldValue): string =>
  Array.isArray(value)
    ? value.length
      ? `contains exactly ${value.join(', ')}`
      : 'is empty'
    : `is ${value ?? 'missing'}`;

function isWrong(found: FieldValue, expected: FieldValue): string {
  if (!Array.isArray(found) || !Array.isArray(expected) || found.length === 0) return is(found);
  const missing = expected.find((name) => !found.includes(name));
  const extra = found.find((name) => !expected.includes(name));
  if (missing || extra) return missing ? `does not contain ${missing}` : `wrongly contains ${extra}`;
  return `${is(found)}, ${found.join() === expected.join() ? 'but with wrong values' : 'in this order'}`;
}

function changed(field: string, from: FieldValue, to: FieldValue): string {
  const values = /Index|Applied|Term|kind/.test(field) ? ` from ${from ?? 'nothing'} to ${to ?? 'nothing'}` : '';
  return field === 'timer' ? 'changed the election timer' : `changed \`state.${field}\`${values}`;
}

const confirmed = (node: string, matched: number | null): string =>
  `${node} ${matched === null ? 'never sent a successful AppendEntriesReply' : `replied with \`matchIndex\` ${matched}`}`;

const snapshotUpTo = (index: number | null): string => (index ? `a snapshot up to entry ${index}` : 'no snapshot');

const wrongRestarts = {
  repeats: {
    harm: 'Otherwise, the node tries to apply entries that its data already contains.',
    hint: 'Does `onRestored` set `lastApplied` to the last entry that the snapshot contains?',
  },
  skips: {
    harm: 'Otherwise, the node skips a later entry, and its data misses that write.',
    hint: 'Which entry is the last one that has changed the data of the snapshot?',
  },
  forgets: {
    harm: 'Otherwise, the node treats entries as uncommitted although it has applied them.',
    hint: 'A node applies only committed entries. To which index does `onRestored` set `commitIndex`?',
  },
  guesses: {
    harm: 'The later entries may be uncommitted. If the node applies them and a new leader replaces them, its data stays wrong.',
    hint: 'A follower saves an entry before it is committed. Which entries on the disk are certainly committed?',
  },
};

/** Returns what a node does wrong if it restarts with this value of `lastApplied` or `commitIndex`. */
export function wrongRestart(field: string, found: number | null, expected: number): keyof typeof wrongRestarts {
  const isTooHigh = Number(found) > expected;
  if (field === 'lastApplied') return isTooHigh ? 'skips' : 'repeats';
  return isTooHigh ? 'guesses' : 'forgets';
}

export const mistakes = {
  'no-snapshot': ({ node, applied, limit }: Of<'applied' | 'limit'>) => ({
    found: `${node} applied ${applied} entries that are not in a snapshot yet. But \`take\` returned no snapshot.`,
    expected: `\`take\` returns a snapshot. \`state.compactAfter\` is ${limit}, so a snapshot is needed after about ${limit} entries.`,
    rule: 'Raft §7: when to take a snapshot',
    hint: dueHint,
    suspect: 'take',
    hintsOf: 'content',
  }),
  'too-early': ({ node, applied, limit }: Of<'applied' | 'limit'>) => ({
    found: `${node} took a snapshot after only ${applied} new ${applied === 1 ? 'entry' : 'entries'}.`,
    expected: `\`take\` waits for about ${limit} new entries (\`state.compactAfter\`), because each snapshot writes all data again.`,
    rule: 'Raft §7: when to take a snapshot',
    hint: dueHint,
    suspect: 'take',
    hintsOf: 'content',
  }),
  'wrong-snapshot-field': ({ node, index, field, found, expected }: Of<'index'> & WrongField) => ({
    found: `${node} took a snapshot up to entry ${index}. In this snapshot, ${named(field)} ${isWrong(found, expected)}.`,
    expected: `\`${field}\` ${is(expected)}. The snapshot must hold the exact state at entry ${index}, because the node removes the entries up to ${index}.`,
    hint: field.startsWith('members')
      ? 'Does `take` return the field `members` of what `membersAt` finds for the last applied entry?'
      : 'Does `take` return all of `state.kv.machine`, unchanged?',
    hintsOf: 'content',
    suspect: 'take',
  }),
  'wrong-installed-field': ({ node, index, field, found, expected }: Of<'index'> & WrongField) => ({
    found: `${node} installed the leader’s snapshot up to entry ${index}. In the saved snapshot, ${named(field)} ${isWrong(found, expected)}.`,
    expected: `\`${field}\` ${is(expected)}, as in the leader’s snapshot.`,
    hint: 'Do you save `message.snapshot` unchanged, together with all parts in their order?',
    suspect: 'onInstallSnapshot',
  }),
  'header-with-parts': ({ node }: Values<'node'>) => ({
    found: `${node} sent an InstallSnapshot message whose header, \`snapshot\`, contains all parts.`,
    expected: 'the header has no `chunks`, because each message carries only one part, in `data`.',
    hint: 'Send the header without `chunks`. The sample in step 4 separates them.',
    suspect: 'sendSnapshot',
  }),
  'wrong-last-index': ({ node, found, expected }: Values<'node'> & Numbers) => ({
    found: `${node} applied the entries up to ${expected}. Then \`take\` returned a snapshot. Its \`lastIndex\` ${is(found)}.`,
    expected: `\`lastIndex\` is ${expected}, because the data contains exactly the applied entries.${Number(found) > expected ? ` Otherwise, the entries up to ${found} are removed, and the last ones are never applied.` : ''}`,
    hintsOf: 'last-included',
    suspect: 'take',
    hint: 'Which field of `state` names the last entry that has changed the data?',
  }),
  'wrong-last-term': ({ node, index, found, expected }: Of<'index'> & Numbers) => ({
    found: `${node} took a snapshot up to entry ${index}. Entry ${index} has term ${expected}. But the \`lastTerm\` of the snapshot ${is(found)}.`,
    expected: `\`lastTerm\` is ${expected}, the term of the last entry in the snapshot.`,
    hint: 'Where does your `lastTerm` come from? `termAt` returns the term of an entry.',
    hintsOf: 'last-included',
    suspect: 'take',
  }),
  'snapshot-not-saved': ({ node, saved, lastIndex }: Of<'lastIndex'> & { saved: number | null }) => ({
    found: `\`onWritten\` received a snapshot up to entry ${lastIndex}. Afterwards, the disk of ${node} contains ${snapshotUpTo(saved)}.`,
    expected: `the disk contains the snapshot up to entry ${lastIndex}, because ${node} needs this snapshot after a crash.`,
    hint: 'Does `onWritten` always pass the snapshot to `world.save`, unchanged?',
    suspect: 'onWritten',
    hintsOf: 'compaction',
  }),
  'log-length': ({ node, found, expected, lastIndex }: Of<'lastIndex' | 'found' | 'expected'>) => ({
    found: `The log of ${node} ended at entry ${expected}. Then \`onWritten\` received a snapshot up to entry ${lastIndex}. Now the log ends at entry ${found}.`,
    expected: `the log still ends at entry ${expected}. The entries after the snapshot stay, and each entry keeps its index.`,
    hint: 'Is `state.log` the result of `logAfter`? Do you pass it exactly the entries after `snapshot.lastIndex`?',
    hintsOf: 'compaction',
    suspect: 'onWritten',
  }),
  'later-entry-changed': ({ node, index, lastIndex }: Of<'index' | 'lastIndex'>) => ({
    found: `\`onWritten\` received a snapshot up to entry ${lastIndex}. Afterwards, the log of ${node} has a different entry at index ${index}.`,
    expected: `entry ${index} stays the same, because the snapshot replaces only the entries up to ${lastIndex}.`,
    suspect: 'onWritten',
  }),
  'not-compacted': ({ node, index, lastIndex }: Of<'index' | 'lastIndex'>) => ({
    found: `\`onWritten\` received a snapshot up to entry ${lastIndex}. Afterwards, the log of ${node} still contains the command of entry ${index}.`,
    expected: `\`onWritten\` removes the entries up to ${lastIndex} from the log. Otherwise, the log grows without limit.`,
    hint: 'Do you assign the result of `logAfter` to `state.log`?',
    suspect: 'onWritten',
  }),
  'log-not-saved': ({ node, index }: Of<'index'>) => ({
    found: `The log on the disk of ${node} differs from \`state.log\`. The first difference is at entry ${index}.`,
    expected: `the disk contains the same log as \`state.log\`, because ${node} may crash now.`,
    hint: 'Do you call `world.save` after you set the new log, with this log and its snapshot?',
  }),
  'snapshot-differs': ({ node, onDisk, inMemory }: Of<'onDisk' | 'inMemory'>) => ({
    found: `${node} has ${snapshotUpTo(inMemory)} in \`state.snapshot\`. But its disk contains ${snapshotUpTo(onDisk)}.`,
    expected:
      '`state.snapshot` and the disk contain the same snapshot. The leader sends `state.snapshot`, and a restart uses the disk.',
    hint: 'Do you put the same, unchanged snapshot into `state.snapshot` and into `world.save`?',
  }),
  'not-restored': ({ node, field, found, expected }: Values<'node' | 'field'> & Numbers) => ({
    found: `${node} restarted with a snapshot up to entry ${expected}. After \`onRestored\`, \`${field}\` ${is(found)}.`,
    expected: `\`${field}\` is ${expected}, because the snapshot contains exactly the entries up to ${expected}. ${wrongRestarts[wrongRestart(field, found, expected)].harm}`,
    hint: wrongRestarts[wrongRestart(field, found, expected)].hint,
    hintsOf: 'restart',
    suspect: 'onRestored',
  }),
  'wrong-machine': ({ node, lastApplied, field, found, expected }: Of<'lastApplied'> & WrongField) => ({
    found: `The data of ${node} does not match its \`lastApplied\`, which is ${lastApplied}: ${named(field)} ${isWrong(found, expected)}.`,
    expected: `${lastApplied === 0 ? 'before any entry is applied' : `after each entry up to ${lastApplied} is applied once`}, \`${field}\` ${is(expected)}.`,
    hint: 'A restore sets both `lastApplied` and `state.kv.machine`, from all parts of one snapshot in order. No other line may change them. Which parts do you restore from, and what are both values afterwards?',
  }),
  'applied-uncommitted': ({ node, lastApplied, commitIndex }: Of<'lastApplied' | 'commitIndex'>) => ({
    found: `The \`lastApplied\` of ${node} is ${lastApplied}, but its \`commitIndex\` is only ${commitIndex}.`,
    expected: `\`commitIndex\` is at least ${lastApplied}, because a node applies only committed entries.`,
    hint: 'A restore sets both indexes. Which line sets only one, or lowers `commitIndex`?',
  }),
  'wrong-entry': ({ node, index, found, expected }: Of<'index'> & Numbers) => ({
    found: `The leader’s entry ${index} has term ${expected}. ${node} has confirmed this entry. But now, ${found === null ? `the log of ${node} ends before entry ${index}` : `entry ${index} has term ${found} in the log of ${node}`}.`,
    expected: `${node} keeps entry ${index} with term ${expected}, because the leader relies on each confirmed entry.`,
    hint: 'Is `state.log` always the result of `logAfter`? What does it contain before and after your handler? It must keep each confirmed entry after the snapshot.',
  }),
  'not-installed': ({ node, lastIndex, matched, lastApplied, hadEntries, parts }: NotInstalled) => ({
    found: `The leader sent ${node} a snapshot up to entry ${lastIndex}. ${confirmed(node, matched)}. Its \`lastApplied\` is ${lastApplied}.`,
    expected: `${node} ${hadEntries ? 'keeps its log, which already has these entries' : lastApplied > lastIndex ? 'keeps its newer data' : 'installs the snapshot and restores its data'}. Then it sends a successful AppendEntriesReply with \`matchIndex\` ${lastIndex}.`,
    hint:
      Number(matched) >= lastIndex
        ? 'After you set the new log, do you restore as in step 3?'
        : hadEntries || lastApplied >= lastIndex
          ? 'Does `onInstallSnapshot` send the reply of step 4 after an install, and also each time that it keeps the log?'
          : Number(parts) > 1
            ? 'What is `state.receiving` after each message? Do you replace it exactly when the term or `lastIndex` differs? Does each part get a reply whose `nextChunk` is the number of stored parts?'
            : 'The sender is the current leader. Which condition keeps `onInstallSnapshot` from installing? Which values does it compare?',
    suspect: 'onInstallSnapshot',
  }),
  'conflict-kept': ({ node, lastIndex, found }: Of<'lastIndex' | 'found'>) => ({
    found: `The old log of ${node} did not have entry ${lastIndex} with the leader’s term. ${node} installed a snapshot up to entry ${lastIndex}. Now its log ends at entry ${found}.`,
    expected: `the log ends at entry ${lastIndex}, because no old entry of ${node} followed the leader’s entry ${lastIndex} (Figure 13, rule 7). If one stays, ${node} has a log that no leader ever had, and the check of stage 04 can accept two different logs as equal.`,
    hint: 'Which entries do you pass to `logAfter` when you install a snapshot? Can they be in the leader’s log?',
  }),
  'acknowledged-lost': ({ node, lastIndex, found, expected }: Of<'lastIndex' | 'found' | 'expected'>) => ({
    found: `${node} stored the leader’s entries up to ${expected}. Then ${node} received a snapshot up to entry ${lastIndex}. Now its log ends at entry ${found}.`,
    expected: `the log still ends at entry ${expected}, because the leader may have committed these entries (Figure 13, rule 6).`,
    hint: 'Look at case B of step 4. Which entry do you compare with the snapshot’s `lastTerm`? Later entries can have a newer term.',
  }),
  'part-not-sent': ({ node, peer, lastIndex, received, sent, fault }: Of<'lastIndex' | 'received'> & Transfer) => ({
    found: `The follower ${peer} needs the snapshot up to entry ${lastIndex} from the leader ${node}. ${fault ? faults[fault] : ''}After many heartbeats, ${peer} still waits for part ${received}. At the last heartbeat, ${node} sent ${sent === null ? 'no part' : `part ${sent}`} to ${peer}.`,
    expected: `${node} sends part ${received} to ${peer} at each heartbeat, until ${peer} asks for another part. Otherwise, the transfer can stop.`,
    hint:
      sent === null
        ? 'Which condition stops `sendSnapshot` from sending? If it is never called, does your code change `matchIndex` or `nextIndex`?'
        : requestHint,
    suspect: 'sendSnapshot',
  }),
  'transfer-restarts': ({ node, peer, lost, chunk }: Values<'node' | 'peer', 'lost' | 'chunk'>) => ({
    found: `Part ${lost} was lost. Then ${node} sent part ${chunk} to ${peer}. Your \`onInstallSnapshot\` drops the stored parts in this case, so one lost part restarts the whole transfer.`,
    expected: `${node} sends part ${lost} to ${peer} at each heartbeat, until ${peer} asks for another part. Only this part continues the transfer.`,
    hint: requestHint,
    suspect: 'sendSnapshot',
  }),
  'earlier-part-requested': ({ node, chunk, requested }: Of<'chunk' | 'requested'>) => ({
    found: `${node} had received parts 0 to ${chunk} of a snapshot. After part ${chunk} arrived again, ${node} requested part ${requested}.`,
    expected: `${node} keeps its parts, and requests the first missing one. If a lost reply restarts the transfer, a large snapshot rarely arrives.`,
    hint: 'Look at the worked case of step 6. What happens to `state.receiving` and `nextChunk` if a part is already stored?',
    suspect: 'onInstallSnapshot',
  }),
  'needless-parts': ({ node, peer, receivers }: Values<'node' | 'peer'> & { receivers: string[] }) => ({
    found: `In one step, ${node} sent a part of its snapshot to ${receivers.join(', then to ')}.`,
    expected: `at most one part, and only to ${peer}, because each part is large.`,
    hint: 'Which lines send a part, how often, and to which node? `sendSnapshot` is called again for each part.',
  }),
  'wrong-first-part': ({ node, peer, chunk }: Values<'node' | 'peer', 'chunk'>) => ({
    found: `${node} began to send a snapshot to ${peer} with \`chunk\` ${chunk}.`,
    expected: '`chunk` 0, because this follower has no part of this snapshot.',
    hint: 'Does the number that you read from `nextChunk` belong to this follower and to this snapshot?',
  }),
  'wrong-sent-field': ({ node, kind, field, found, expected }: Values<'node' | 'kind'> & WrongField) => ({
    found: `${node} sent an ${kind} message. In this message, \`${field}\` ${isWrong(found, expected)}.`,
    expected: `\`${field}\` ${is(expected)}, ${field === 'term' || field === 'leaderId' ? `as in the current state of ${node}` : 'as in the snapshot that is being sent'}.`,
    hint: field === 'data' ? 'Is `data` the part that `chunk` names?' : `Where do you get the value of \`${field}\`?`,
  }),
  'does-not-continue': ({ node, lastIndex, sent }: Of<'lastIndex'> & { sent: string | null }) => ({
    found: `A follower confirmed the snapshot up to entry ${lastIndex}. At the next heartbeat, the leader ${node} sent this follower ${sent ? `an ${sent} message without the next entries` : 'nothing'}.`,
    expected: `${node} sends AppendEntries with the entries after ${lastIndex}.`,
    hint: 'Does one of your lines change `matchIndex` or `nextIndex` of this follower?',
  }),
  'part-skipped': ({ node, requested, missing }: Of<'requested' | 'missing'>) => ({
    found: `${node} asked the leader for part ${requested} of a snapshot. But ${node} has never received part ${missing} of this snapshot.`,
    expected: `${node} asks for part ${missing}, the first missing part. The leader sends only the part that \`nextChunk\` names.`,
    hint: 'For each message, what are `message.chunk`, the number of stored parts, and your `nextChunk`? A part can arrive twice, arrive too early, or belong to another snapshot.',
  }),
  'outdated-not-acknowledged': ({ node, lastIndex, applied, matched }: Confirmed & Of<'applied'>) => ({
    found: `${node} had applied the entries up to ${applied}. Then an older snapshot up to entry ${lastIndex} arrived. ${confirmed(node, matched)}.`,
    expected: `${node} sends a successful AppendEntriesReply with \`matchIndex\` ${lastIndex}. Otherwise, the leader sends the snapshot again and again.`,
    hint: 'The sender is the current leader. Which condition keeps `onInstallSnapshot` from sending this reply?',
  }),
  'older-snapshot-used': ({ node, applied, lastIndex, field, found, expected }: OlderSnapshot) => ({
    found: `${node} had applied the entries up to ${applied}. Then your code received an older snapshot up to entry ${lastIndex}, and ${changed(field, expected, found)}.`,
    expected: `${node} keeps its state, because ${node} already has newer data than this snapshot.`,
    hint: 'A follower that need not install the snapshot only replies. Which line changes its state here?',
  }),
  'outdated-leader-obeyed': ({ node, oldTerm, term, field, found, expected }: OlderLeader & WrongField) => ({
    found: `${node} was in term ${term}. An outdated leader of term ${oldTerm} sent ${node} a part of a snapshot. Your code ${changed(field, expected, found)}.`,
    expected: `${node} changes nothing and only replies with its term ${term}, because the sender is no longer the leader.`,
    hint: 'What are `message.term` and your term? Do you compare them before you change anything, and return after your reply?',
  }),
  'outdated-leader-unaware': ({ node, oldTerm, term }: OlderLeader) => ({
    found: `${node} is in term ${term}. An outdated leader of term ${oldTerm} sent ${node} a part of a snapshot. ${node} did not refuse this part with a reply of term ${term}.`,
    expected: `${node} sends an InstallSnapshotReply with term ${term}, so that the outdated leader steps down.`,
    hint: 'Do you send `from` the reply of step 5, with your own term?',
  }),
  'wrong-match-index': ({ node, index, found, expected }: Of<'index'> & Numbers) => ({
    found: `${node} sent the leader a successful reply with \`matchIndex\` ${index}. But the log of ${node} ${found === null ? `has no entry ${index}` : `differs there: entry ${index} has term ${found} on ${node}, and term ${expected} on the leader`}.`,
    expected: `${node} confirms only entries that match the leader’s log. Otherwise, the leader continues after a wrong entry, and counts a copy that does not exist.`,
    hint:
      found === null
        ? 'Do you send this reply only after you have installed the snapshot, and set `state.log` with `logAfter`?'
        : 'Look at case C of step 4: may this follower keep its log? Is `matchIndex` the snapshot’s `lastIndex`?',
  }),
} satisfies MistakeTexts;
