/**
 * All texts of stage 03 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */

import { raftEvents, raftMistakes } from '../../raft/texts/en.ts';
import type { StageTexts } from '../../texts/texts.ts';
import { elections } from './elections.en.ts';
import { preVote } from './pre-vote.en.ts';
import { runs } from './runs.en.ts';
import { timer } from './timer.en.ts';
import { votes } from './votes.en.ts';

export const en = {
  title: 'Leader election',
  milestones: {
    'newer-term': {
      title: 'A node that sees a newer term becomes a follower',
      rule: 'Raft §5.1; Figure 2, Rules for All Servers',
      hints: [
        'A newer term changes three fields of `state`. Which of them does your `onNewerTerm` set?',
        'The vote belongs to a term. What happens to `votedFor` when the term changes?',
        'Set `state.currentTerm` to `term`, `state.votedFor` to `null`, and the role to a follower without a leader. After that, save the term and the vote.',
      ],
    },
    'stand-for-election': {
      title: 'A node starts an election when its timer fires',
      rule: 'Raft §5.2; Figure 2, Rules for Candidates',
      hints: [
        'A new candidate changes its term, its vote and its role. It also saves, restarts its timer and asks for votes. Which of these does your handler do?',
        'A candidate votes for itself. Which two fields change, and must they survive a crash?',
        'First add 1 to `state.currentTerm`, set `state.votedFor` to `state.me`, and save both. Then set the role and the timer, and send the request to every peer.',
      ],
    },
    'one-vote-a-term': {
      title: 'The votes of a node never give a term two leaders',
      rule: 'Raft §5.2; Figure 2, RequestVote RPC, receiver',
      hints: [
        'The network can deliver a request twice. Which field distinguishes a repeated request from that of another candidate?',
        'A vote needs the right term and a free vote. Which two values of `state.votedFor` allow a vote for `from`?',
        'Grant the vote only if `message.term` equals `state.currentTerm`, and `state.votedFor` is `null` or `from`. Then set `state.votedFor` to `from` and save it. Clear the vote only when the term changes.',
      ],
    },
    'up-to-date-log': {
      title: 'A node refuses candidates whose log is less up to date',
      rule: 'Raft §5.4.1; Figure 2, RequestVote RPC, receiver',
      hints: [
        'Compare the cases A and E of step 4. The longer log loses in both. What does the other log have?',
        'When does the length of the log decide, and when does it not matter?',
        'Accept the log if `message.lastLogTerm` is higher than `lastTerm(state.log)`. If the two are equal, accept it if `message.lastLogIndex` is at least `lastIndex(state.log)`. Refuse in all other cases.',
      ],
    },
    majority: {
      title: 'A candidate becomes leader when it has a majority',
      rule: 'Raft §5.2; Figure 2, Rules for Candidates',
      hints: [
        'How many votes are a majority in clusters of 1, 2, 3, 4 and 5 nodes? Include the candidate’s own vote.',
        'A reply can arrive late or twice. Which replies must the candidate ignore?',
        'Return unless the node is a candidate, the vote is granted, and `message.term` is the current term. Add `from` to `votes` only once. Become the leader if `votes.length` is more than half of `state.peers.length + 1`, also in `onElectionTimeout`.',
      ],
    },
    'yields-to-the-leader': {
      title: 'Nodes follow the leader of the current term',
      rule: 'Raft §5.2; Figure 2, Rules for Candidates',
      hints: [
        'A candidate receives a heartbeat from a leader of its own term. Can the candidate still win this term?',
        'Compare the term of the message with `currentTerm`. What does the node do when the message is older?',
        "In `onLeaderHeard`, return only if `term` is lower than `state.currentTerm`. Otherwise, set the role to `{ kind: 'follower', leader }`, also on a candidate, and restart the election timer.",
      ],
    },
    'election-timer': {
      title: 'The election timer restarts at the right events, with a random timeout',
      rule: 'Raft §5.2; Figure 2, Rules for Followers',
      hints: [
        'A follower waits as long as another node leads, or may soon lead. Which two events show this?',
        'List every line of your code that sets or clears the election timer. Is each one among the four cases in step 6 of the task?',
        "Call `world.setTimer('election', electionTimeout.min, electionTimeout.max)` when the node starts an election, grants a vote, hears the current leader, or was the leader in `onNewerTerm`. Remove all other calls.",
      ],
    },
    'survives-crashes': {
      title: 'Term and vote survive a crash',
      rule: 'Raft §5.1, §5.2; Figure 2, Persistent state on all servers',
      hints: [
        'After a crash, a node has only the data that it saved. Which two fields must it still know?',
        'Find every line that changes `currentTerm` or `votedFor`. Does the same handler save the change?',
        'In `onNewerTerm`, `onElectionTimeout` and `onRequestVote`, save `currentTerm` and `votedFor` with `world.save`. Put this call after the lines that change them.',
      ],
    },
    'elects-and-stays': {
      title: 'A healthy cluster elects a leader quickly and keeps it',
      rule: 'Raft §5.2, §5.6',
      hints: [
        'Which nodes started the last elections, and when? Compare the range of your timeouts with the time that a message needs.',
        'If no node started an election: which timer should have fired, and when was it last set?',
        'Pass both `electionTimeout.min` and `electionTimeout.max` to each `world.setTimer`, so that the delay is random. Set the timer in `onElectionTimeout` and in `onLeaderHeard`.',
      ],
    },
    'random-faults': {
      title: 'A term never has two leaders, and elections resume after faults',
      rule: 'Election Safety (§5.2)',
      hints: [
        'Which votes did each leader receive in this term? Either a node voted twice, or a node became the leader without a majority.',
        'Follow this node through the events. What had it saved when the second request arrived?',
        'Save each vote before you reply, and clear it only in a newer term. Count each voter once, and only in the current term. If no leader is elected, restart the timer of a leader that becomes a follower.',
      ],
    },
    'pre-vote': {
      title: 'Optional: Pre-Vote',
      rule: 'Raft dissertation §9.6',
      hints: [
        'A PreVote only asks "Would you vote for me?". Which fields of `state` may it change?',
        'Read §9.6 of Ongaro’s dissertation, "Preventing disruptions when a server rejoins the cluster". When does a node answer no?',
        'In `onPreVote`, only reply: refuse an outdated log, and refuse while this node leads or hears a leader. Start a new count at each timeout, and raise the term only when a majority has agreed.',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...elections, ...votes, ...timer, ...runs, ...preVote },
  events: raftEvents,
} satisfies StageTexts;
