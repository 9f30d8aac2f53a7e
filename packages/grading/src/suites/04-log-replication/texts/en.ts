/**
 * All texts of stage 04 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */

import type { StageTexts } from '../../../texts/texts.ts';
import { raftMistakes } from '../../raft/texts/en.ts';
import { wholeNodeMistakes } from '../../raft/texts/whole-node.en.ts';
import { followers } from './followers.en.ts';
import { leaders } from './leaders.en.ts';
import { runs } from './runs.en.ts';

export const en = {
  title: 'Log replication',
  milestones: {
    'leader-appends': {
      title: 'Only the leader appends client commands to the log',
      rule: 'Raft §5.3; Figure 2, Rules for Leaders',
      hints: [
        'What should `onCommand` do on a leader, and what on a node that is not the leader?',
        'Only the leader appends. Its new entry has the current term, and goes after the last entry. The caller needs the index of this entry.',
        'Return `null` unless the node is the leader. Otherwise, save the result of `replaceAfter(state.log, lastIndex(state.log), [entry])`, where the entry has `state.currentTerm`. After that, return `lastIndex(state.log)`.',
      ],
    },
    'consistency-check': {
      title: 'A follower accepts entries only where its log matches the leader’s',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, receiver, rules 1 and 2',
      hints: [
        'Go through the cases of step 2. Which followers must refuse, and how can each of them notice that?',
        'A follower refuses for two reasons: the sender leads an older term, or the follower does not have the entry just before the new ones. `prevLogIndex` and `prevLogTerm` describe that entry.',
        'Refuse and return if `message.term` is lower than `state.currentTerm`, or if `termAt(state.log, message.prevLogIndex)` is not `message.prevLogTerm`. Otherwise, save the entries after `prevLogIndex`, and reply with `prevLogIndex + entries.length` as `matchIndex`.',
      ],
    },
    'appends-what-is-new': {
      title: 'A follower stores new entries, and survives late messages',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, receiver, rules 3 and 4',
      hints: [
        'A late message can contain fewer entries than the follower already has. Which entries does your code delete then?',
        'Two entries with the same index and term are the same entry. So the log must change only from the first index where it has no entry, or another term than the message.',
        'Find the first `i` for which `termAt(state.log, prevLogIndex + 1 + i)` is not `entries[i].term`. Only if there is one, save the result of `replaceAfter(state.log, prevLogIndex + i, entries.slice(i))`.',
      ],
    },
    'follower-commits': {
      title: 'A follower commits what the leader has committed',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, receiver, rule 5',
      hints: [
        'The leader has committed up to `message.leaderCommit`. Which of the follower’s entries are certainly the same as the leader’s?',
        'A message shows that both logs are equal only up to its own last entry, so the follower must not commit further. And a late message must not undo a commit.',
        'For each accepted message, take the smaller of `leaderCommit` and `prevLogIndex + entries.length`. Assign it to `state.commitIndex` only if it is higher.',
      ],
    },
    'unordered-messages': {
      title: 'A follower handles messages that are late, repeated or out of order',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, receiver',
      hints: [
        'Look at the last message in the events. Should the follower refuse it, store its entries, or only reply?',
        'A message of an outdated leader must not change the log. A repeated message must not undo what a newer message did.',
        'Change nothing after a refusal. Leave the log as it is if it already has all entries of the message. Never lower `commitIndex`, and calculate the reply’s `matchIndex` from the message, not from your log.',
      ],
    },
    'sends-what-is-missing': {
      title: 'A leader sends its new entries to the followers',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, arguments',
      hints: [
        'Which entry does this follower need first? Where does your code set this number, and where does it read it?',
        'The entries of the message begin at `nextIndex[peer]`. `prevLogIndex` and `prevLogTerm` describe the entry just before them in the leader’s log.',
        'In `onElected`, set each `nextIndex` to `lastIndex(state.log) + 1`, and each `matchIndex` to 0. In `sendEntries`, use `nextIndex[peer] - 1` for `prevLogIndex`, in `termAt` and in `entriesAfter`. Send the message also without entries.',
      ],
    },
    'repairs-logs': {
      title: 'A leader repairs the logs of followers that differ from its own log',
      rule: 'Raft §5.3, Figure 7; Figure 2, Rules for Leaders',
      hints: [
        'Compare the two logs in the events. Up to which index do they agree, and does the leader ever send the entry after that index?',
        'A refusal in the current term usually means that the message began too late in the log, so the leader must go back. A success shows how far both logs are equal.',
        'On the leader, use only replies of the current term. After a success, raise `matchIndex[from]` to `message.matchIndex`, and `nextIndex[from]` to that index plus 1. After a refusal, lower `nextIndex[from]` by 1 if it then stays above `matchIndex[from]`. Send again if you lowered it.',
      ],
    },
    'commits-by-majority': {
      title: 'A leader commits an entry only when enough nodes store it',
      rule: 'Raft §5.3; Figure 2, Rules for Leaders',
      hints: [
        'How many votes did a candidate need in stage 03? Why does the same number of nodes protect an entry?',
        'Any two majorities share a node. So count the nodes that store an entry: the leader, and the followers whose `matchIndex` has reached it.',
        'For each index above `commitIndex`, count 1 for the leader, and 1 for each `matchIndex` that is at least this index. Commit if the count is more than half of `state.peers.length + 1`, and the entry has the current term. Do this after each successful reply, and in `onCommand`.',
      ],
    },
    'only-its-own-term': {
      title: 'Committed entries survive the tested changes of leader',
      rule: 'Raft §5.4.2, Figure 8',
      hints: [
        'In the cases C and D of step 6, a majority stores entry 1. Why does n2 refuse n3 only in D?',
        'Voters compare the last terms first. So a majority is enough for an entry of the leader’s own term, and this entry also protects all entries before it.',
        'Raise `commitIndex` to an index only if a majority stores it, and `termAt(state.log, index)` equals `state.currentTerm`. If an older entry fails this check, still check the entries after it.',
      ],
    },
    'random-faults': {
      title: 'In the random runs, all nodes commit the same log',
      rule: 'Raft Figure 3 (§5.3, §5.4)',
      hints: [
        'Read the events from the end. Which entry is the failure about, and which nodes had it?',
        'The leader may count only copies that survive a crash: its own, and those that followers have confirmed in this term. Look for a node that confirmed more than it had saved, or that committed too early.',
        'Pass each result of `replaceAfter` to `world.save`. Ignore a reply unless `message.term` is the current term. Set `matchIndex` only to 0 in `onElected`, and to the value of a successful reply.',
      ],
    },
    'message-overhead': {
      title: 'Replication needs few messages, and an idle cluster sends only heartbeats',
      rule: 'Raft §5.3',
      hints: [
        'Look at the messages in the events. Which of them bring the follower nothing new?',
        'A follower does not need entries that it has acknowledged. And each message causes a reply, so a leader that sends after every reply never stops.',
        'Raise `nextIndex` after each successful reply, and send only the entries from `nextIndex` on. Call `sendEntries` yourself only after a refusal that lowered `nextIndex`.',
      ],
    },
    'small-saves': {
      title: 'Optional: a node saves only the entries that changed',
      rule: 'Raft Figure 2, Persistent state on all servers',
      hints: [
        '`world.save({ log: state.log })` writes every entry again. Which entries are already on the disk?',
        '`replaceAfter` returns only the change: an index, and the entries after it. That is all that the disk needs.',
        'In `onCommand` and `onAppendEntries`, write `world.save({ log: replaceAfter(…) })`, and pass only the new entries to `replaceAfter`. Remove each save of `state.log`.',
      ],
    },
    'fast-backtracking': {
      title: 'Optional: find the last matching entry in a few round trips',
      rule: 'Raft §5.3, "If desired, the protocol can be optimized …"',
      hints: [
        'Read the paragraph in §5.3 that begins "If desired, the protocol can be optimized". What does a follower add to a refusal?',
        '`AppendEntriesReply` has an optional field `conflict`. If a follower names its conflicting term and the first index of that term, the leader can skip the whole term.',
        'If the logs do not match, set `conflict` to your term at `prevLogIndex` and the first index of that term. If the log is too short, use `null` and your last index plus 1. On the leader, lower `nextIndex` to `conflict.index`, or by 1 if the refusal has no `conflict`. Keep it above `matchIndex`, and send again if you lowered it.',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...wholeNodeMistakes, ...leaders, ...followers, ...runs },
} satisfies StageTexts;
