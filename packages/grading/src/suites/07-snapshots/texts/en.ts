/**
 * All texts of stage 07 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */

import type { StageTexts } from '../../../texts/texts.ts';
import { clients } from '../../05-kv-store/texts/clients.en.ts';
import { store } from '../../05-kv-store/texts/store.en.ts';
import { raftMistakes } from '../../raft/texts/en.ts';
import { withHint } from '../../raft/texts/whole-node.en.ts';
import { events } from './events.en.ts';
import { mistakes } from './mistakes.en.ts';

/** Replaces the hints of stages 04 and 05, which are about their own handlers. */
const clusterHint =
  'The other stages are correct in this run. Check `lastApplied`, `commitIndex` and the fields of `state.kv.machine` whenever a node takes, installs or restores a snapshot. The provided code adds fields to the machine, such as the locks, and they must survive too.';

export const en = {
  title: 'Snapshots',
  milestones: {
    content: {
      title: 'A snapshot contains all data and the members of the cluster',
      rule: 'Raft §7; §8 for the client sessions',
      hints: [
        'A node that restarts reads keys and values from its snapshot. What else did the node know from the removed entries?',
        'The entries since the previous snapshot decide when the next one is due. It then describes the last applied entry: its index and term, the members at that entry, and the whole data with the client sessions.',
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
        'Entries can arrive while the snapshot is written, and some are not committed yet. The new log must keep them all, both in `state` and on the disk.',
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
        'The leader sends its snapshot unchanged, and the follower always replies. One comparison shows whether two logs are equal up to an index. Which entry can the follower compare? If it differs, can the later entries be the leader’s?',
        'Copy `sendSnapshot` from step 4. In `onInstallSnapshot`, keep your log and your data if `termAt(state.log, snapshot.lastIndex)` is `snapshot.lastTerm`. Otherwise, set `state.snapshot`, set `state.log` to `logAfter(snapshot, [])`, save both, and restore as after a restart. In both cases, reply with success and `lastIndex`.',
      ],
    },
    'outdated-snapshot': {
      title: 'An outdated snapshot changes nothing',
      rule: 'Raft §7; Figure 13, InstallSnapshot RPC, receiver 1 and 6',
      hints: [
        'A snapshot can come from a replaced leader, or arrive late. Which numbers show each of these cases?',
        'A replaced leader has a lower term, and must learn yours. A late snapshot ends with an entry that you already have.',
        'If `message.term` is lower than your term, send the reply of step 5, and return without a change. If your log has the snapshot’s last entry, keep your log, your data and both indexes, and reply with success.',
      ],
    },
    chunks: {
      title: 'The snapshot is correct even if parts are lost, repeated or reordered',
      rule: 'Raft §7; Figure 13: offset, data and done',
      hints: [
        'The same part can arrive twice. How do you recognize the copy?',
        'The number of stored parts is also the number of the next part that the follower needs. But this count, like the leader’s copy of the request, belongs to one follower and one snapshot of one leader.',
        'Start a new list of parts when the term or `lastIndex` changes. Add a part only if it is the next one. Request the first missing part and return, until you have all. Then install all of them. The leader sends the part that this follower has requested last for this snapshot, or otherwise part 0.',
      ],
    },
    'random-faults': {
      title: 'In the random runs, clients see one correct store',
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
    'data-differs': withHint(store['data-differs'], clusterHint),
    'client-without-reply': withHint(clients['client-without-reply'], clusterHint),
    'not-linearizable': withHint(clients['not-linearizable'], clusterHint),
  },
  events,
} satisfies StageTexts;
