/**
 * All texts of stage 07 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */
import { clients } from '../../kv-store/texts/clients.en.ts';
import { store } from '../../kv-store/texts/store.en.ts';
import { raftMistakes } from '../../raft/texts/en.ts';
import type { Values } from '../../raft/texts/values.ts';
import type { StageTexts } from '../../texts/texts.ts';

interface At {
  node: string;
  index: number;
}

interface AfterSnapshot {
  node: string;
  lastIndex: number;
}

/** `matched` is null if the node sent no successful reply. */
type Confirmed = AfterSnapshot & { matched: number | null };

/** `found` is null if the value is missing. */
interface Numbers {
  found: number | null;
  expected: number;
}

type Transfer = AfterSnapshot & { received: number; count: number; rounds: number };

const or = (value: number | null, otherwise: string): string => (value === null ? otherwise : `${value}`);

const snapshotUpTo = (index: number): string => (index ? `a snapshot up to entry ${index}` : 'no snapshot');

export const en = {
  title: 'Snapshots',
  milestones: {
    content: {
      title: 'A snapshot contains all data and the members of the cluster',
      rule: 'Raft §7; §8 for the client sessions',
      hints: [
        'A node that restarts has only its snapshot and the entries after it. What else did the node know from the removed entries?',
        'A client repeats a write because it received no reply. Which part of `state.kv.machine` prevents the write from running twice?',
        'The log can already contain a later change of the members, which may never be committed. What does the second argument of `membersAt` do?',
      ],
    },
    'last-included': {
      title: 'A snapshot names the last entry that it contains',
      rule: 'Raft §7: last included index and term',
      hints: [
        'Figure 12 shows a snapshot with its two numbers. Which entry do they describe?',
        'An entry keeps the term in which it was created. Where do you read this term?',
        'Between `take` and `onWritten` the node applies more entries. Which fields of `state` are then too new to describe the snapshot?',
      ],
    },
    compaction: {
      title: 'The log keeps all entries after the snapshot',
      rule: 'Raft §7; Figure 12',
      hints: [
        'The snapshot replaces the entries up to `snapshot.lastIndex`. Which entries does your new log contain?',
        'Entries arrived while the snapshot was written, and some are not committed yet. Are they still in your log?',
        'Other stages must find each entry under its old index. Which function of `@weekend/raft` builds such a log?',
      ],
    },
    restart: {
      title: 'A node restarts from its snapshot and the rest of its log',
      rule: 'Raft §7; Figure 2, volatile state on all servers',
      hints: [
        'After a crash, a node has its snapshot and the entries after it. What must the node do with the snapshot, and what with the entries?',
        'The data already contains the effect of the removed entries. Which entry does the node apply next?',
        'Figure 2 lists two indexes that every server keeps in memory. Which values do they have after a restart from a snapshot?',
      ],
    },
    install: {
      title: 'A follower that is too far behind installs the leader’s snapshot',
      rule: 'Raft §7; Figure 13, InstallSnapshot RPC',
      hints: [
        'Read rules 6 to 8 of the receiver in Figure 13. Which condition decides whether the follower removes its log?',
        'A follower may have acknowledged entries after the snapshot. What happens to a committed entry if the follower removes it?',
        'Compare the entry at `lastIndex` with the snapshot. What can you conclude about everything before it if the terms are equal?',
      ],
    },
    'outdated-snapshot': {
      title: 'An outdated snapshot changes nothing',
      rule: 'Raft §7; Figure 13, InstallSnapshot RPC, receiver 1',
      hints: [
        'A snapshot can be delayed by the network. Which number shows that the node already has newer data?',
        'Figure 13, receiver 1, is about the term of the message. What does an outdated leader need to know?',
        'The leader sends the snapshot until the follower confirms it. What do you reply if the node already has everything?',
      ],
    },
    chunks: {
      title: 'The snapshot is correct even if parts are lost, repeated or reordered',
      rule: 'Raft §7; Figure 13: offset, data and done',
      hints: [
        'The same part can arrive twice. How do you recognize the copy?',
        'A new snapshot begins while parts of the previous one are still on their way. How do you distinguish the parts of the two snapshots?',
        'A follower that restarts has lost the parts in its memory. How does the leader find out which part to send?',
      ],
    },
    'random-faults': {
      title: 'Under any faults, clients see one correct store',
      rule: 'Raft Figure 3; §7; §8, linearizable semantics',
      hints: [
        'Read the events from the end. Which node first had the wrong data?',
        'Look for the last snapshot that this node wrote or installed. What did the node know before and after this snapshot?',
        'Replay the seed with `--steps`. Compare `lastApplied`, `commitIndex` and the end of the log around that snapshot.',
      ],
    },
  },
  mistakes: {
    ...raftMistakes,
    ...clients,
    ...store,
    'no-snapshot': ({ node, applied, limit }: { node: string; applied: number; limit: number }) => ({
      found: `${node} has applied ${applied} entries that are in no snapshot. \`take\` still returned no snapshot.`,
      expected: `\`take\` returns a snapshot, because \`state.compactAfter\` is ${limit} entries.`,
      rule: 'Raft §7: when to take a snapshot',
      hint: 'Which condition makes `take` return `null` here? Only the number of entries that were applied since the last snapshot should decide.',
      suspect: 'take',
    }),
    'too-early': ({ node, applied, limit }: { node: string; applied: number; limit: number }) => ({
      found: `${node} took a snapshot after only ${applied} new ${applied === 1 ? 'entry' : 'entries'}.`,
      expected: `about ${limit} applied entries since the last snapshot (\`state.compactAfter\`), because each snapshot writes all data again.`,
      rule: 'Raft §7: when to take a snapshot',
      hint: 'Which of the applied entries does the last snapshot already contain? Compare the number of the other entries with `state.compactAfter`.',
    }),
    'snapshot-data': ({ node, index, field }: At & { field: string }) => ({
      found: `${node} took a snapshot after it applied entry ${index}. In this snapshot, \`machine.${field}\` is missing or wrong.`,
      expected:
        'the snapshot contains all of `state.kv.machine`, unchanged. The node cannot rebuild this data after it removes the entries.',
      hint: 'Does the snapshot contain every field of `state.kv.machine`, as it was at `lastIndex`?',
      hintsOf: 'content',
    }),
    'snapshot-member-field': ({
      node,
      index,
      field,
      found,
      expected,
    }: At & Values<'field' | 'found' | 'expected'>) => ({
      found: `${node} took a snapshot up to entry ${index}. In this snapshot, \`members.${field}\` is ${found}.`,
      expected: `\`members.${field}\` is ${expected}, as it was at entry ${index}.`,
      hint: 'Which voters and learners were valid at the last entry of the snapshot? Look at the second argument of `membersAt`.',
    }),
    'wrong-last-index': ({ node, found, expected }: { node: string } & Numbers) => ({
      found: `${node} applied the entries up to ${expected}. Then \`take\` returned a snapshot whose \`lastIndex\` is ${or(found, 'missing')}.`,
      expected: `\`lastIndex\` is ${expected}, because the data contains exactly the applied entries.`,
      suspect: 'take',
    }),
    'wrong-last-term': ({ node, index, found, expected }: At & Numbers) => ({
      found: `${node} took a snapshot up to entry ${index}. Its \`lastTerm\` is ${or(found, 'missing')}.`,
      expected: `\`lastTerm\` is ${expected}, because entry ${index} has term ${expected}.`,
      hint: 'An entry keeps the term in which it was created. Where do you read this term?',
      hintsOf: 'last-included',
    }),
    'snapshot-not-saved': ({ node, saved, lastIndex }: AfterSnapshot & { saved: number | null }) => ({
      found: `${node} wrote a snapshot up to entry ${lastIndex}, but its disk contains ${saved === null ? 'no snapshot' : `a snapshot up to entry ${saved}`}.`,
      expected: 'the snapshot that `onWritten` received, saved unchanged.',
      hint: 'Do you put the same, unchanged snapshot into `state.snapshot` and into `world.save`?',
    }),
    'log-length': ({ node, found, expected, lastIndex }: AfterSnapshot & { found: number; expected: number }) => ({
      found: `The log of ${node} ended at entry ${expected}. Then ${node} finished writing a snapshot up to entry ${lastIndex}. Now its log ends at entry ${found}.`,
      expected: `the log still ends at entry ${expected}. The entries after the snapshot stay, and each entry keeps its index.`,
      hint: 'Which entries do you pass to `logAfter`? The log needs exactly those after `snapshot.lastIndex`.',
      hintsOf: 'compaction',
    }),
    'later-entry-changed': ({ node, index, lastIndex }: At & AfterSnapshot) => ({
      found: `${node} compacted its log up to entry ${lastIndex}, and entry ${index} is now a different one.`,
      expected: `the same entry as before, because the snapshot ends at ${lastIndex}.`,
    }),
    'not-compacted': ({ node, index, lastIndex }: At & AfterSnapshot) => ({
      found: `${node} has a snapshot up to entry ${lastIndex}, and its log still contains the command of entry ${index}.`,
      expected: 'a log without the entries that the snapshot contains, so that its size stays limited.',
    }),
    'disk-differs': ({ node, onDisk, inMemory }: { node: string; onDisk: number; inMemory: number }) => ({
      found: `The log of ${node} ends at ${inMemory} in memory and at ${onDisk} on disk.`,
      expected: 'the same log in both places, because the node may crash now.',
      hint: 'After a crash, a node has only what it saved. Do you save the log whenever you change it?',
    }),
    'snapshot-differs': ({ node, onDisk, inMemory }: { node: string; onDisk: number; inMemory: number }) => ({
      found: `${node} has ${snapshotUpTo(inMemory)} in \`state.snapshot\`. Its disk contains ${snapshotUpTo(onDisk)}.`,
      expected: 'the same snapshot in both places, because the log begins with it.',
      hint: 'Do you put the same, unchanged snapshot into `state.snapshot` and into `world.save`?',
    }),
    'entry-on-disk-differs': ({ node, index }: At) => ({
      found: `Entry ${index} of ${node} has one term in memory and another one on disk.`,
      expected: 'the same log in both places, because the node may crash now.',
      hint: 'After a crash, a node has only what it saved. Do you save the log whenever you change it?',
    }),
    'not-restored': ({ node, field, found, expected }: { node: string; field: string } & Numbers) => ({
      found: `${node} restarted with a snapshot up to entry ${expected}. After \`onRestored\`, \`${field}\` is ${or(found, 'missing')}.`,
      expected: `\`${field}\` is ${expected}, because the snapshot contains exactly the entries up to ${expected}.`,
      hint: 'Which values does your code give to `lastApplied` and `commitIndex` after a restart?',
      hintsOf: 'restart',
    }),
    'wrong-data': ({ node, field, lastApplied }: { node: string; field: string; lastApplied: number }) => ({
      found: `The \`lastApplied\` of ${node} is ${lastApplied}, but \`state.kv.machine.${field}\` is wrong.`,
      expected: `the result of applying entries 1 to ${lastApplied}, each of them once.`,
      hint: 'Does the snapshot contain all of `state.kv.machine`, and do you restore all of it together with `lastApplied`? Do you join its parts in order?',
    }),
    'applied-uncommitted': ({ node, lastApplied, commitIndex }: Values<'node', 'lastApplied' | 'commitIndex'>) => ({
      found: `\`lastApplied\` of ${node} is ${lastApplied}, and its \`commitIndex\` is ${commitIndex}.`,
      expected: 'a `commitIndex` that is at least as large, because only committed entries are applied.',
      hint: 'A snapshot contains committed, applied entries. Which two indexes must show that?',
      hintsOf: 'restart',
    }),
    'wrong-entry': ({ node, index, found, expected }: At & Numbers) => ({
      found: `Entry ${index} has term ${expected} in the leader’s log. ${found === null ? `The log of ${node} has no entry ${index} now` : `In the log of ${node}, entry ${index} has term ${found}`}.`,
      expected: `${node} stores entry ${index} with term ${expected}. A node must keep each entry that it has confirmed to the leader.`,
      hint: 'Which entries do you pass to `logAfter`, and when do you keep the old log?',
    }),
    'not-installed': ({ node, lastIndex, matched, lastApplied }: Confirmed & { lastApplied: number }) => ({
      found: `The leader sent ${node} a snapshot up to entry ${lastIndex}, and sent each part that ${node} requested. ${node} ${matched === null ? 'sent no successful AppendEntriesReply' : `replied with \`matchIndex\` ${matched}`}. Its \`lastApplied\` is ${lastApplied}.`,
      expected: `${node} requests all parts, installs the snapshot, and replies with a success and \`matchIndex\` ${lastIndex}.`,
      hint: 'Does `onInstallSnapshot` skip this snapshot by mistake? If not, does each reply name the first missing part, and what do you install and reply after the last part?',
    }),
    'conflict-kept': ({ node, lastIndex, found }: AfterSnapshot & { found: number }) => ({
      found: `${node} installed a snapshot up to entry ${lastIndex}, and kept its own entries up to ${found}. But its log had no entry ${lastIndex} with the snapshot’s term.`,
      expected: `${node} discards its whole log, because it conflicts with the snapshot (Figure 13, rule 7).`,
    }),
    'acknowledged-lost': ({ node, lastIndex, found, expected }: AfterSnapshot & Numbers) => ({
      found: `${node} stored the entries up to ${expected}. Then ${node} received a snapshot up to entry ${lastIndex}, which agrees with its log. Now its log ends at entry ${found}.`,
      expected: `the log still ends at entry ${expected} (Figure 13, rule 6). The leader may have committed these entries.`,
    }),
    'parts-missing': ({ node, peer, lastIndex, received, count, rounds }: Transfer & { peer: string }) => ({
      found: `${peer} needs the snapshot of ${node} (up to entry ${lastIndex}). After ${rounds} heartbeats, ${peer} has ${received} of its ${count} parts.`,
      expected: `${node} sends the part that ${peer} needs next, until ${peer} has all parts.`,
      hint: 'Does `sendSnapshot` send each follower the part that it requested last? A follower may restart, or need a second snapshot.',
    }),
    'needless-parts': ({ node, peer, receivers }: Values<'node' | 'peer'> & { receivers: string[] }) => ({
      found: `In one step, ${node} sent a part of its snapshot to ${receivers.join(', then to ')}.`,
      expected: `at most one part, and only to ${peer}, because each part is large.`,
      hint: 'Which lines send a part, how often, and to which node? `sendSnapshot` is called again for each part.',
      isNote: true,
    }),
    'wrong-first-part': ({ node, peer, chunk }: Values<'node' | 'peer', 'chunk'>) => ({
      found: `${node} began to send a snapshot to ${peer} with \`chunk\` ${chunk}.`,
      expected: '`chunk` 0, because this follower has no part of this snapshot.',
      hint: 'Does the number that you read from `nextChunk` belong to this follower and to this snapshot?',
      isNote: true,
    }),
    'wrong-message-field': ({ node, field, part }: { node: string; field: string; part: number }) => ({
      found: `${node} sent part ${part} of its snapshot, and the field \`${field}\` of the message is wrong.`,
      expected: 'the arguments of Figure 13, taken from `state` and from the snapshot on disk.',
      hint: 'Compare your InstallSnapshot message with its type in `@weekend/raft`, field by field. Part 1 has `chunk` 0.',
    }),
    'wrong-reply-field': ({ node, field, part }: { node: string; field: string; part: number }) => ({
      found: `${node} received part ${part} of a snapshot, and the field \`${field}\` of its reply is wrong.`,
      expected: 'its own term, and the `lastIndex` of the snapshot that this part belongs to.',
      hint: 'Where does each field of your reply come from? The stored parts can belong to another snapshot or term.',
    }),
    'does-not-continue': ({ node, lastIndex, sent }: AfterSnapshot & { sent: string | null }) => ({
      found: `A follower confirmed the snapshot of ${node} up to entry ${lastIndex}, and then ${node} sent the follower ${sent ?? 'nothing'}.`,
      expected: `an AppendEntries message with the entries after ${lastIndex}.`,
    }),
    'part-skipped': ({ node, requested, missing }: { node: string; requested: number; missing: number }) => ({
      found: `${node} asked the leader for part ${requested + 1} of a snapshot (\`nextChunk\` ${requested}). But ${node} has never received part ${missing + 1} of this snapshot.`,
      expected: `${node} asks for the first missing part, because the leader sends only the requested part.`,
      hint: 'How do you calculate `nextChunk`? A part can arrive twice, arrive too early, or belong to another snapshot.',
    }),
    'data-went-back': ({ node, lastIndex, before, found }: AfterSnapshot & { before: number; found: number }) => ({
      found: `${node} had applied the entries up to ${before}. Then it processed a snapshot up to entry ${lastIndex}, and \`lastApplied\` is now ${found}.`,
      expected: `at least ${before}. Otherwise clients read older data than before.`,
      rule: 'Raft Figure 2: `lastApplied` increases monotonically',
      hint: 'The node may have applied more than the snapshot contains. Which line replaces its data anyway?',
    }),
    'vote-lost': ({ node, term, voted }: { node: string; term: number; voted: string }) => ({
      found: `${node} voted for ${voted} in term ${term}. Then it processed a snapshot, and its disk no longer contains this vote.`,
      expected:
        'the same `votedFor` until the term ends. Otherwise the node can vote twice, and the term can have two leaders.',
      rule: 'Raft Figure 2: persistent state on all servers',
      hint: 'Which of your lines changes or saves `votedFor` or `currentTerm`?',
    }),
    'outdated-not-acknowledged': ({ node, lastIndex, applied, matched }: Confirmed & { applied: number }) => ({
      found: `${node} had applied ${applied} entries when a snapshot up to entry ${lastIndex} arrived. Then ${node} ${matched === null ? 'sent no successful AppendEntriesReply' : `replied with \`matchIndex\` ${matched}`}.`,
      expected: `a successful AppendEntriesReply with \`matchIndex\` ${lastIndex}. Otherwise the leader sends the snapshot again and again.`,
      hint: 'The leader sends the snapshot until the follower confirms it. What do you reply if the node already has everything?',
    }),
    'outdated-changes': ({ node, field, lastIndex }: AfterSnapshot & { field: string }) => ({
      found: `${node} received an outdated snapshot up to entry ${lastIndex}, and ${field === 'timer' ? 'its election timer' : `\`state.${field}\``} changed.`,
      expected: 'no change if the sender has an older term, or if the node has already applied these entries.',
      hint: 'Do you check both the term of the message and its `lastIndex` before you change anything?',
    }),
    'outdated-leader-unaware': ({ node, oldTerm, term }: { node: string; oldTerm: number; term: number }) => ({
      found: `A leader of term ${oldTerm} sent ${node} a part of a snapshot. ${node} did not send an InstallSnapshotReply with its own term ${term}.`,
      expected: 'this reply, so that the outdated leader steps down.',
      hint: 'Do you check the term of the message first (Figure 13, receiver 1)? What do you reply to an outdated leader?',
    }),
    'acknowledged-missing': ({ node, index }: At) => ({
      found: `${node} replied that its log agrees with the leader’s up to entry ${index}, but ${node} stores a different entry there, or none.`,
      expected: 'an index up to which both logs agree. The leader counts this reply when it commits entries.',
      hint: 'Which index do you send as `matchIndex`? Have you installed this entry, or compared its term?',
    }),
  },
} satisfies StageTexts;
