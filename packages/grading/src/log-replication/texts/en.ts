/**
 * All texts of stage 04 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */

import { raftMistakes } from '../../raft/texts/en.ts';
import type { StageTexts } from '../../texts/texts.ts';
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
        'Only the leader accepts a command. What does your `onCommand` return on a leader, and what on another node?',
        'An entry has a term and a command. Which term does a new entry get?',
        'Return `null` unless the node is the leader. Otherwise, save the result of `replaceAfter(state.log, lastIndex(state.log), [entry])`, where the entry has `state.currentTerm`. After that, return `lastIndex(state.log)`.',
      ],
    },
    'consistency-check': {
      title: 'A follower accepts entries only where its log matches the leader’s',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, receiver, steps 1 and 2',
      hints: [
        'A follower refuses for two reasons: the leader is outdated, or the entries do not fit its log. Does your code check both?',
        '`prevLogIndex` and `prevLogTerm` describe the entry before the new ones. What if your log has no entry there, or one with another term?',
        'Refuse and return if `message.term` is lower than `state.currentTerm`, or if `termAt(state.log, message.prevLogIndex)` is not `message.prevLogTerm`. Otherwise, save the entries, and reply with `prevLogIndex + entries.length` as `matchIndex`.',
      ],
    },
    'appends-what-is-new': {
      title: 'A follower stores new entries, and survives late messages',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, receiver, steps 3 and 4',
      hints: [
        'A follower may delete entries only where their term differs from the message. From which index on does your code replace the log?',
        'An old message can arrive late. It contains fewer entries than your log. Which entries must stay?',
        'Find the first `i` for which `termAt(state.log, prevLogIndex + 1 + i)` is not `entries[i].term`. Only if there is one, save the result of `replaceAfter(state.log, prevLogIndex + i, entries.slice(i))`.',
      ],
    },
    'follower-commits': {
      title: 'A follower commits what the leader has committed',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, receiver, step 5',
      hints: [
        'A follower takes its `commitIndex` from `message.leaderCommit`, with two limits. Which limits does your code apply?',
        'A message confirms your log only up to its own last entry. Why can your log be longer?',
        'For each accepted message, take the smaller of `leaderCommit` and `prevLogIndex + entries.length`. Assign it to `state.commitIndex` only if it is higher.',
      ],
    },
    'unordered-messages': {
      title: 'A follower handles messages that are late, repeated or out of order',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, receiver',
      hints: [
        'Look at the last message in the events. Should the follower refuse it, store its entries, or only reply?',
        'The message may come from an outdated leader, or arrive for the second time. What must not change then?',
        'Change nothing after a refusal. Leave the log as it is if it already has all entries of the message. Never lower `commitIndex`, and calculate the reply’s `matchIndex` from the message, not from your log.',
      ],
    },
    'sends-what-is-missing': {
      title: 'A leader sends each follower the entries that it needs',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, arguments',
      hints: [
        '`nextIndex[peer]` is the first entry to send to this follower. Where does your code set it, and where does it read it?',
        '`prevLogIndex` is the index before the first new entry. Where do you find the term of the entry at `prevLogIndex`?',
        'In `onElected`, set each `nextIndex` to `lastIndex(state.log) + 1`. In `sendEntries`, use `nextIndex[peer] - 1` for `prevLogIndex`, in `termAt` and in `entriesAfter`. Send the message also without entries.',
      ],
    },
    'repairs-logs': {
      title: 'A leader repairs the logs of followers that differ from its own log',
      rule: 'Raft §5.3, Figure 7; Figure 2, Rules for Leaders',
      hints: [
        'A refusal means that `nextIndex` is too high. What does your leader change then, and what does it do next?',
        'Compare the two logs in the events. Up to which index do they agree, and does `nextIndex` ever get back there?',
        'After a success, raise `matchIndex[from]` to `message.matchIndex`, and `nextIndex[from]` to that index plus 1. After a refusal, lower `nextIndex[from]` by 1 if it then stays above `matchIndex[from]`, and send again.',
      ],
    },
    'commits-by-majority': {
      title: 'A leader commits an entry when enough nodes store it',
      rule: 'Raft §5.3; Figure 2, Rules for Leaders',
      hints: [
        '`matchIndex` shows which followers have an entry. Which nodes does your code count, and when does it count them?',
        'How many nodes are a majority in clusters of 1, 2, 3, 4 and 5 nodes? Include the leader.',
        'For each index above `commitIndex`, count 1 for the leader, and 1 for each `matchIndex` that is at least this index. Commit if the count is more than half of `state.peers.length + 1`, and the entry has the current term. Do this after each successful reply, and in `onCommand`.',
      ],
    },
    'only-its-own-term': {
      title: 'No later leader can replace a committed entry',
      rule: 'Raft §5.4.2, Figure 8',
      hints: [
        'A later leader can still replace an entry of an older term, even if a majority has it. What is the term of the entry that your leader commits?',
        'In the cases C and D of step 6, a majority stores entry 1. Only in D does n2 refuse n3. Which entry makes the difference?',
        'Raise `commitIndex` to an index only if `termAt(state.log, index)` equals `state.currentTerm`. If an older entry fails this check, still check the entries after it.',
      ],
    },
    'random-faults': {
      title: 'Under any faults, all nodes commit the same log',
      rule: 'Raft Figure 3 (§5.3, §5.4)',
      hints: [
        'Read the events from the end. Which entry is the failure about, and which nodes had it?',
        'Which node acknowledged more than it had saved, or committed too early?',
        'Pass each result of `replaceAfter` to `world.save`. Ignore a reply unless `message.term` is the current term. Set `matchIndex` only to 0 in `onElected`, and to the value of a successful reply.',
      ],
    },
    'message-overhead': {
      title: 'Replication needs few messages, and an idle cluster sends only heartbeats',
      rule: 'Raft §5.3',
      hints: [
        'Which entries has the follower acknowledged? The leader does not have to send them again.',
        'How many messages does one command need in a healthy cluster of three? Count them in the events.',
        'Raise `nextIndex` after each successful reply, and send only the entries from `nextIndex` on. Call `sendEntries` yourself only after a refusal that lowered `nextIndex`.',
      ],
    },
    'small-saves': {
      title: 'Optional: a node saves only the entries that changed',
      rule: 'Raft Figure 2, Persistent state on all servers',
      hints: [
        '`world.save({ log: state.log })` writes every entry again. Which entries are already on the disk?',
        'What does `replaceAfter` return?',
        'In `onCommand` and `onAppendEntries`, write `world.save({ log: replaceAfter(…) })`, and pass only the new entries to `replaceAfter`. Remove each save of `state.log`.',
      ],
    },
    'fast-backtracking': {
      title: 'Optional: find the last matching entry in a few round trips',
      rule: 'Raft §5.3, "If desired, the protocol can be optimized …"',
      hints: [
        'Read the paragraph in §5.3 that begins "If desired, the protocol can be optimized". What does a follower add to a refusal?',
        '`AppendEntriesReply` has an optional field `conflict`. What can a leader skip when it knows the conflicting term and its first index?',
        'In a refusal, set `conflict` to your term at `prevLogIndex` and the first index of that term. If the log is too short, use `null` and your last index plus 1. On the leader, lower `nextIndex` to `conflict.index`, but keep it above `matchIndex`.',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...leaders, ...followers, ...runs },
} satisfies StageTexts;
