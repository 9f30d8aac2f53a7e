/** The milestones of stage 03, one per file, in the order in which students write the code. */

import type { Election } from '@weekend/raft';
import { blameLaterSteps } from '../../later-steps.ts';
import { withStepNotes } from '../../step-notes.ts';
import type { MilestoneTests } from '../../suite.ts';
import { electionTimer } from './milestones/election-timer.ts';
import { electsAndStays } from './milestones/elects-and-stays.ts';
import { majority } from './milestones/majority.ts';
import { newerTerm } from './milestones/newer-term.ts';
import { oneVoteATerm } from './milestones/one-vote-a-term.ts';
import { preVoteFirst } from './milestones/pre-vote.ts';
import { randomFaults } from './milestones/random-faults.ts';
import { standForElection } from './milestones/stand-for-election.ts';
import { startsElection } from './milestones/step-notes.ts';
import { survivesCrashes } from './milestones/survives-crashes.ts';
import { upToDateLog } from './milestones/up-to-date-log.ts';
import { yieldsToTheLeader } from './milestones/yields-to-the-leader.ts';
import type { en } from './texts/en.ts';

const ownTests: MilestoneTests<Election, typeof en> = {
  'newer-term': newerTerm,
  'stand-for-election': withStepNotes(standForElection, startsElection),
  'one-vote-a-term': oneVoteATerm,
  'up-to-date-log': upToDateLog,
  majority: majority,
  'yields-to-the-leader': yieldsToTheLeader,
  'election-timer': electionTimer,
  'survives-crashes': survivesCrashes,
  'elects-and-stays': electsAndStays,
  'random-faults': randomFaults,
  'pre-vote': preVoteFirst,
};

export const tests = blameLaterSteps(ownTests, {
  onElectionTimeout: 'stand-for-election',
  onRequestVote: 'one-vote-a-term',
  onRequestVoteReply: 'majority',
  onLeaderHeard: 'yields-to-the-leader',
});
