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
        'Read "Rules for All Servers" in Figure 2. What does a node do when it sees a newer term?',
        'The vote belongs to a term. What happens to `votedFor` when the term changes?',
        'The node may crash right after it replies. Which two fields must be saved by then?',
      ],
    },
    'stand-for-election': {
      title: 'A node starts an election when its timer fires',
      rule: 'Raft §5.2; Figure 2, Rules for Candidates',
      hints: [
        'Figure 2, "Candidates", lists four steps for starting an election. Which of them does your handler do?',
        'A candidate votes for itself. Which two fields change, and must they survive a crash?',
        'Compare your RequestVote with its four arguments in Figure 2. Is `term` the new term? Does every other node receive the request?',
      ],
    },
    'one-vote-a-term': {
      title: 'A node votes once per term, first come, first served',
      rule: 'Raft §5.2; Figure 2, RequestVote RPC, receiver',
      hints: [
        'The network can deliver a request twice. Which field distinguishes a repeated request from that of another candidate?',
        'Read "RequestVote RPC" in Figure 2, step 2 of the receiver. Which values of `votedFor` allow a vote?',
        'The node must remember its vote after a crash. Do you save `votedFor` whenever you grant a vote?',
      ],
    },
    'up-to-date-log': {
      title: 'A node refuses candidates whose log is less up to date',
      rule: 'Raft §5.4.1; Figure 2, RequestVote RPC, receiver',
      hints: [
        'The last paragraph of §5.4.1 defines which of two logs is more up to date. Which number does it compare first?',
        'When does the length of the log decide, and when does it not matter?',
        'Make a table with nine cells. Rows: the last term of the candidate is smaller than yours, equal or larger. Columns: the same for the last index. Fill in the table once from §5.4.1 and once from your code. Which cells differ?',
      ],
    },
    majority: {
      title: 'A candidate becomes leader when it has a majority',
      rule: 'Raft §5.2; Figure 2, Rules for Candidates',
      hints: [
        'How many votes are a majority in clusters of 1, 2, 3, 4 and 5 nodes? Include the candidate’s own vote.',
        'A reply can arrive late or twice. Which replies must the candidate ignore?',
        'List the nodes that granted their vote in this term, and compare the list with `votes`. Is a node missing or counted twice?',
      ],
    },
    'yields-to-the-leader': {
      title: 'Nodes follow the leader of the current term',
      rule: 'Raft §5.2; Figure 2, Rules for Candidates',
      hints: [
        'A candidate receives an AppendEntries message from a leader of its own term. Can the candidate still win this term?',
        'Compare the term of the message with `currentTerm`. What does the node do when the message is older?',
        '`role.leader` names the leader of the current term. When do you set it, and when is it `null`?',
      ],
    },
    'election-timer': {
      title: 'The election timer restarts at the right events, with a random timeout',
      rule: 'Raft §5.2; Figure 2, Rules for Followers',
      hints: [
        'Read "Followers" in Figure 2. Which two events keep a follower from starting an election?',
        'List every line of your code that sets or clears the election timer. Which event runs this line, and does Figure 2 name this event?',
        'Write down the role and the timer after each event. Does every follower and candidate have a running timer with a random delay?',
      ],
    },
    'survives-crashes': {
      title: 'Term and vote survive a crash',
      rule: 'Raft §5.1, §5.2; Figure 2, Persistent state on all servers',
      hints: [
        'After a crash, a node has only the data that it saved. Which fields does Figure 2 list as persistent?',
        'Find every line that changes `currentTerm` or `votedFor`. Does the same handler save the change?',
        'Look at the last message before the crash. What did this message promise, and had the node saved that data?',
      ],
    },
    'elects-and-stays': {
      title: 'A healthy cluster elects a leader quickly and keeps it',
      rule: 'Raft §5.2, §5.6',
      hints: [
        'Which nodes started the last elections, and when? Compare the range of your timeouts with the time that a message needs.',
        'If no node started an election: which timer should have fired, and when was it last set?',
        'If every election fails: how much time is there between the elections of two nodes? §9.3 shows how much randomness is enough.',
      ],
    },
    'random-faults': {
      title: 'A term never has two leaders, and elections resume after faults',
      rule: 'Election Safety (§5.2)',
      hints: [
        'Which votes did each leader receive in this term? Either a node voted twice, or a node became the leader without a majority.',
        'Follow this node through the events. What had it saved when the second request arrived?',
        'Compare each reply of this node with the data that it had saved by then. Where do they differ?',
      ],
    },
    'pre-vote': {
      title: 'Optional: Pre-Vote',
      rule: 'Raft dissertation §9.6',
      hints: [
        'A PreVote only asks "Would you vote for me?". Which fields of Figure 2 may it change?',
        'Read §9.6 of Ongaro’s dissertation, "Preventing disruptions when a server rejoins the cluster". When does a node answer no?',
        'Compare `currentTerm`, `votedFor` and the election timer before and after each PreVote. Which of them changed?',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...elections, ...votes, ...timer, ...runs, ...preVote },
  events: raftEvents,
} satisfies StageTexts;
