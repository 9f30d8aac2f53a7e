/**
 * All texts of stage 03 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */

import type { StageTexts } from '../../../texts/texts.ts';
import { raftEvents, raftMistakes } from '../../raft/texts/en.ts';
import { wholeNodeMistakes } from '../../raft/texts/whole-node.en.ts';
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
        'A vote and a role belong to one term, so neither is valid in the next one. The new term must also survive a crash.',
        'Set `state.currentTerm` to `term`, `state.votedFor` to `null`, and the role to a follower without a leader. After that, save the term and the vote.',
      ],
    },
    'stand-for-election': {
      title: 'A node starts an election when its timer fires',
      rule: 'Raft §5.2; Figure 2, Rules for Candidates',
      hints: [
        'Which term does the new election have, and whose vote does the candidate already have?',
        'A candidate votes for itself in a new term, and both facts must survive a crash. Its requests have that new term. Its timer must run again, because the election can fail.',
        'Return if the node is the leader. Otherwise, add 1 to `state.currentTerm`, set `state.votedFor` to `state.me`, and save both. Then set the role and the timer, and send the request to every peer.',
      ],
    },
    'one-vote-a-term': {
      title: 'A node grants its vote, and refuses a second candidate of the term',
      rule: 'Raft §5.2; Figure 2, RequestVote RPC, receiver',
      hints: [
        'The network can deliver a request twice. Which field distinguishes a repeated request from that of another candidate?',
        'A node has one vote in its current term, and none in an older term. Giving the same vote to the same candidate again is harmless.',
        'Grant the vote only if `message.term` equals `state.currentTerm`, and `state.votedFor` is `null` or `from`. Then set `state.votedFor` to `from` and save it. Clear the vote only when the term changes.',
      ],
    },
    'up-to-date-log': {
      title: 'A node refuses candidates whose log is less up to date',
      rule: 'Raft §5.4.1; Figure 2, RequestVote RPC, receiver',
      hints: [
        'Compare the cases A and E of step 4. The longer log loses in both. What does the other log have?',
        'A last entry of a higher term comes from a leader that had every write that succeeded in a lower term. So that term counts more than any length. The length decides only between logs that end in the same term.',
        'Accept the log if `message.lastLogTerm` is higher than `lastTerm(state.log)`. If the two are equal, accept it if `message.lastLogIndex` is at least `lastIndex(state.log)`. Refuse in all other cases.',
      ],
    },
    majority: {
      title: 'A candidate becomes leader when it has a majority',
      rule: 'Raft §5.2; Figure 2, Rules for Candidates',
      hints: [
        'Which replies has your candidate counted? Were they all votes from different nodes, for this election?',
        'A reply can be a refusal, a copy, or a vote of an older term. None of these is a new vote. The candidate’s own vote counts, even if no reply arrives.',
        'Return unless the node is a candidate, the vote is granted, and `message.term` is the current term. Add `from` to `votes` only once. Become the leader if `votes.length` is more than half of `state.peers.length + 1`, also in `onElectionTimeout`.',
      ],
    },
    'yields-to-the-leader': {
      title: 'Nodes follow the leader of the current term',
      rule: 'Raft §5.2',
      hints: [
        'A candidate receives a heartbeat from a leader of its own term. Can the candidate still win this term?',
        'A term has at most one leader, so its heartbeat ends the election of that term. A heartbeat of an older term says nothing about this term.',
        "In `onLeaderHeard`, return only if `term` is lower than `state.currentTerm`. Otherwise, set the role to `{ kind: 'follower', leader }`, also on a candidate, and restart the election timer.",
      ],
    },
    'election-timer': {
      title: 'The election timer restarts at the right events, with a random timeout',
      rule: 'Raft §5.2',
      hints: [
        'List every line of your code that sets or clears the election timer. Is each one among the four cases in step 6?',
        'A follower waits as long as another node leads, or may soon lead with its vote. A refused request and an old heartbeat show neither.',
        "Call `world.setTimer('election', electionTimeout.min, electionTimeout.max)` when the node starts an election, grants a vote, hears the current leader, or was the leader in `onNewerTerm`. Remove all other calls.",
      ],
    },
    'survives-crashes': {
      title: 'Term and vote survive the tested crashes',
      rule: 'Raft §5.1, §5.2; Figure 2, Persistent state on all servers',
      hints: [
        'After a crash, a node has only the data that it saved. Which two fields must it still know?',
        'Other nodes rely on this node’s term and vote. So each handler that changes one of them must also save it.',
        'In `onNewerTerm`, `onElectionTimeout` and `onRequestVote`, save `currentTerm` and `votedFor` with `world.save`. Put this call after the lines that change them.',
      ],
    },
    'elects-and-stays': {
      title: 'A healthy cluster elects a leader quickly and keeps it',
      rule: 'Raft §5.2, §5.6',
      hints: [
        'Which nodes started the last elections, and when? If none did, which timer should have fired?',
        'Random timeouts usually let one node start first. Its heartbeats must then keep the other timers from firing. After a failed election, the timers must still run.',
        'Pass both `electionTimeout.min` and `electionTimeout.max` to each `world.setTimer`, so that the delay is random. Set the timer in `onElectionTimeout` and in `onLeaderHeard`.',
      ],
    },
    'random-faults': {
      title: 'In the random runs, no term has two leaders, and elections resume',
      rule: 'Election Safety (§5.2)',
      hints: [
        'Which votes did each leader receive in this term? If there is no leader, whose timer is not running?',
        'Two leaders in one term need a node that voted twice, or a vote that was counted wrongly. A crash or a late reply usually shows such a mistake.',
        'Save each vote before you reply, and clear it only in a newer term. Count each voter once, and only in the current term. If no leader is elected, restart the timer of a leader that becomes a follower.',
      ],
    },
    'pre-vote': {
      title: 'Optional: Pre-Vote',
      rule: 'Raft dissertation §9.6',
      hints: [
        'A PreVote only asks "Would you vote for me?". Which fields of `state` may it change?',
        'A node answers as it would vote, but promises nothing. While a leader and a majority hear each other, no election is needed: its followers refuse, and a node that hears it stops counting.',
        'In `onPreVote`, only reply. Refuse an older term or an outdated log, and refuse if this node leads or heard its leader less than `electionTimeout.min` ago. At each timeout, restart the timer and start a new count. Count each granted reply of the current term once. Delete the count at a heartbeat of the current leader, and in a newer term. Start the election only with a majority.',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...wholeNodeMistakes, ...elections, ...votes, ...timer, ...runs, ...preVote },
  events: raftEvents,
} satisfies StageTexts;
