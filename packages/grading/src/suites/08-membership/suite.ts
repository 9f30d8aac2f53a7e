/** The milestones of stage 08, one per file, in the order in which students write the code. */

import type { Membership } from '@weekend/raft';
import { blameLaterSteps } from '../../later-steps.ts';
import type { MilestoneTests } from '../../suite.ts';
import { currentMembers } from './milestones/current-members.ts';
import { disruptiveServers } from './milestones/disruptive-servers.ts';
import { learnersFirst } from './milestones/learners-first.ts';
import { majorityOfVoters } from './milestones/majority-of-voters.ts';
import { oneAtATime } from './milestones/one-at-a-time.ts';
import { ownTermFirst } from './milestones/own-term-first.ts';
import { randomFaults } from './milestones/random-faults.ts';
import { removedLeader } from './milestones/removed-leader.ts';
import type { en } from './texts/en.ts';

const ownTests: MilestoneTests<Membership, typeof en> = {
  'current-members': currentMembers,
  'one-at-a-time': oneAtATime,
  'own-term-first': ownTermFirst,
  'learners-first': learnersFirst,
  'majority-of-voters': majorityOfVoters,
  'removed-leader': removedLeader,
  'disruptive-servers': disruptiveServers,
  'random-faults': randomFaults,
};

export const tests = blameLaterSteps(ownTests, {
  onChangeMembers: 'one-at-a-time',
  logReceivers: 'learners-first',
  onLearnerProgress: 'learners-first',
  majorityIndex: 'majority-of-voters',
  onMembersCommitted: 'removed-leader',
  canStartElection: 'removed-leader',
  ignoresVoteRequest: 'disruptive-servers',
});
