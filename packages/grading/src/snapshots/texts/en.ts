/**
 * All texts of stage 07 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */
import { clients } from '../../kv-store/texts/clients.en.ts';
import { store } from '../../kv-store/texts/store.en.ts';
import { raftMistakes } from '../../raft/texts/en.ts';
import { withHint } from '../../raft/texts/whole-node.en.ts';
import type { StageTexts } from '../../texts/texts.ts';
import { events } from './events.en.ts';
import { mistakes } from './mistakes.en.ts';

export const otherDataHint =
  'Does each snapshot contain the whole `machine`, and does a node restore all of it? The provided code adds fields to it, such as the locks.';

export const en = {
  title: 'Snapshots',
  milestones: {
    content: {
      title: 'A snapshot contains all data and the members of the cluster',
      rule: 'Raft §7; §8 for the client sessions',
      hints: [
        'A node that restarts reads keys and values from its snapshot. What else did the node know from the removed entries?',
        'A client repeats a write because it received no reply. Which part of `state.kv.machine` prevents the write from running twice?',
        'Return `null` until `state.compactAfter` entries were applied since the last snapshot. Then return `state.lastApplied`, the term of that entry, and the whole `state.kv.machine`. Pass the same index to `membersAt`, so that later changes of the members are left out.',
      ],
    },
    'last-included': {
      title: 'A snapshot names the last entry that it contains',
      rule: 'Raft §7: last included index and term',
      hints: [
        'A snapshot has a `lastIndex` and a `lastTerm`. Which entry do they describe?',
        'They describe the last entry that the data contains. An entry keeps the term in which it was created, which can be lower than the current term.',
        'In `take`, use `state.lastApplied` and the term of that entry in the log. In `onWritten`, read both from the snapshot, not from `state`.',
      ],
    },
    compaction: {
      title: 'The log keeps all entries after the snapshot',
      rule: 'Raft §7; Figure 12',
      hints: [
        'The snapshot replaces the entries up to `snapshot.lastIndex`. Which entries does your new log contain?',
        'Entries arrived while the snapshot was written, and some are not committed yet. Are they still in your log?',
        'Build the new log with `logAfter`, from the snapshot and all entries after its `lastIndex`. Set `state.log` and `state.snapshot`, and save both in one call.',
      ],
    },
    restart: {
      title: 'A node restarts from its snapshot and the rest of its log',
      rule: 'Raft §7; Figure 2, volatile state on all servers',
      hints: [
        'After a crash, a node has its snapshot and the entries after it. What must the node do with the snapshot, and what with the entries?',
        'The data already contains the effect of the removed entries. Which entry does the node apply next? Can the node know that this entry is committed?',
        'Set `state.kv.machine` from the chunks. Set both `state.lastApplied` and `state.commitIndex` to `snapshot.lastIndex`.',
      ],
    },
    install: {
      title: 'A follower that is too far behind installs the leader’s snapshot',
      rule: 'Raft §7; Figure 13, InstallSnapshot RPC',
      hints: [
        'Go through the cases of step 4. Which followers already have everything that the snapshot replaces?',
        'In stage 04, one comparison showed whether two logs are equal up to an index. Which entry can the follower compare here? If it differs, can the later entries be the leader’s?',
        'Keep your log if `termAt(state.log, snapshot.lastIndex)` is `snapshot.lastTerm`. Otherwise, set `state.snapshot` and `logAfter(snapshot, [])`, save both, and restore as after a restart. In both cases, reply with success and `lastIndex`.',
      ],
    },
    'outdated-snapshot': {
      title: 'An outdated snapshot changes nothing',
      rule: 'Raft §7; Figure 13, InstallSnapshot RPC, receiver 1',
      hints: [
        'A snapshot can come from a replaced leader, or arrive late. Which numbers show each of these cases?',
        'A replaced leader has a lower term, and must learn yours. A late snapshot ends with an entry that you already have.',
        'Reply to an older term with your own term, and change nothing. If you have already committed `lastIndex`, keep your data, and reply with success.',
      ],
    },
    chunks: {
      title: 'The snapshot is correct even if parts are lost, repeated or reordered',
      rule: 'Raft §7; Figure 13: offset, data and done',
      hints: [
        'The same part can arrive twice. How do you recognize the copy?',
        'The number of stored parts is also the number of the next part that you need. But this count belongs to one snapshot of one leader.',
        'Start a new list of parts when the term or `lastIndex` changes. Add a part only if it is the next one. Request the first missing part until you have all. The leader sends the part that this follower has requested last for this snapshot, or otherwise part 0.',
      ],
    },
    'random-faults': {
      title: 'Under random faults, clients see one correct store',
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
    ...mistakes,
    'data-differs': withHint(store['data-differs'], otherDataHint),
  },
  events,
} satisfies StageTexts;
