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
        'Read "Leaders" in Figure 2. What does a leader do with a command from a client?',
        'An entry has a term and a command. Which term does a new entry get?',
        'Look at three things after a command: `state.log`, the log that you saved, and the index that you returned. Is the new entry the last one in both logs, and is the index its position?',
      ],
    },
    'consistency-check': {
      title: 'A follower accepts entries only where its log matches the leader’s',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, receiver, steps 1 and 2',
      hints: [
        'Read steps 1 and 2 of the receiver under "AppendEntries RPC" in Figure 2. When does a follower refuse?',
        '`prevLogIndex` and `prevLogTerm` describe the entry before the new ones. What if your log has no entry there, or one with another term?',
        'Try your condition with `prevLogIndex` 0, with an index after the end of your log, and with a heartbeat. Does it agree with Figure 2 each time?',
      ],
    },
    'appends-what-is-new': {
      title: 'A follower deletes only conflicting entries and appends the new ones',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, receiver, steps 3 and 4',
      hints: [
        'Read steps 3 and 4 of the receiver under "AppendEntries RPC" in Figure 2. Which entries does a follower delete?',
        'An old message can arrive late. It contains fewer entries than your log. Which entries must stay?',
        'On paper, write your log in one row and the entries of the message below it, index by index. At which index do the terms differ first? Change your log only from there on, and save it before you reply.',
      ],
    },
    'follower-commits': {
      title: 'A follower commits what the leader has committed',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, receiver, step 5',
      hints: [
        'Read step 5 of the receiver under "AppendEntries RPC" in Figure 2. Which two numbers does it compare?',
        '"Last new entry" means the last entry of this message, not of your log. Why can your log be longer?',
        'Write down `leaderCommit`, `prevLogIndex + entries.length`, and `commitIndex` before and after the message. Can `commitIndex` decrease in your code?',
      ],
    },
    'unordered-messages': {
      title: 'A follower handles messages that are late, repeated or out of order',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, receiver',
      hints: [
        'Look at the last message in the events. Which of the five receiver steps in Figure 2 applies to it?',
        'The message may come from an outdated leader, or arrive for the second time. What must not change then?',
        'Write one line for each of the five steps: what it requires for this message, and what your code did. Where is the first difference?',
      ],
    },
    'sends-what-is-missing': {
      title: 'A leader sends each follower the entries that it needs',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, arguments',
      hints: [
        'Read "Volatile state on leaders" in Figure 2. What does `nextIndex` say about a follower?',
        '`prevLogIndex` is the index before the first new entry. Where do you find the term of the entry at `prevLogIndex`?',
        'Compare your message with the six arguments in Figure 2. Do the entries begin directly after `prevLogIndex`? Does every follower get a message, even if there is nothing new?',
      ],
    },
    'repairs-logs': {
      title: 'A leader repairs the logs of followers that differ from its own log',
      rule: 'Raft §5.3, Figure 7; Figure 2, Rules for Leaders',
      hints: [
        'Read "Leaders" in Figure 2. What does a leader change after a refusal, and what does it do next?',
        'Figure 7 shows how logs can differ. Up to which index do the two logs agree?',
        'Write down `nextIndex` and `matchIndex` of this follower after each reply, once from Figure 2 and once from your code. What happens if a reply is lost, or arrives twice?',
      ],
    },
    'commits-by-majority': {
      title: 'A leader commits entries that a majority has stored',
      rule: 'Raft §5.3; Figure 2, Rules for Leaders',
      hints: [
        'Read the last rule under "Leaders" in Figure 2. What does it say about `matchIndex`?',
        'How many nodes are a majority in clusters of 1, 2, 3, 4 and 5 nodes? Include the leader.',
        'For each index after `commitIndex`, list the nodes that acknowledged it in this term. Is a node missing or counted twice?',
      ],
    },
    'only-its-own-term': {
      title: 'A leader counts replicas only for entries of its own term',
      rule: 'Raft §5.4.2, Figure 8',
      hints: [
        'Play Figure 8 from (a) to (e) with five sheets of paper. What happens to entry 2 in (d)?',
        'The last rule under "Leaders" in Figure 2 has three conditions. Which one is about the term?',
        'Write down `currentTerm` and the term of the entry at the new `commitIndex`. What is the difference between (c) and (e) in Figure 8?',
      ],
    },
    'random-faults': {
      title: 'Under any faults, all nodes commit the same log',
      rule: 'Raft Figure 3 (§5.3, §5.4)',
      hints: [
        'Read the events from the end. Which entry is the failure about, and which nodes had it?',
        'Which node acknowledged more than it had saved, or committed too early?',
        'Compare the log of each node when it acknowledged this entry with its log at the end. Which event changed this log?',
      ],
    },
    'message-overhead': {
      title: 'Replication needs few messages, and an idle cluster sends only heartbeats',
      rule: 'Raft §5.3',
      hints: [
        'Which entries has the follower acknowledged? The leader does not have to send them again.',
        'How many messages does one command need in a healthy cluster of three? Count them in the events.',
        'Compare two consecutive messages to the same follower. Why does the second one contain the same entries?',
      ],
    },
    'small-saves': {
      title: 'Optional: a node saves only the entries that changed',
      rule: 'Raft Figure 2, Persistent state on all servers',
      hints: [
        '`world.save({ log: state.log })` writes every entry again. Which entries are already on the disk?',
        'What does `replaceAfter` return?',
        'Look at each `world.save` in `onCommand` and `onAppendEntries`. How many entries does it write if the log has 10,000?',
      ],
    },
    'fast-backtracking': {
      title: 'Optional: find the last matching entry in a few round trips',
      rule: 'Raft §5.3, "If desired, the protocol can be optimized …"',
      hints: [
        'Read the paragraph in §5.3 that begins "If desired, the protocol can be optimized". What does a follower add to a refusal?',
        '`AppendEntriesReply` has an optional field `conflict`. What can a leader skip when it knows the conflicting term and its first index?',
        'Compare the number of refusals with the number of terms in which the two logs differ. Which of the two decides how many requests your leader sends?',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...leaders, ...followers, ...runs },
} satisfies StageTexts;
