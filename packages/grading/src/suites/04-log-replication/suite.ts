/** The milestones of stage 04, one per file, in the order in which students write the code. */

import type { Replication } from '@weekend/raft';
import { blameLaterSteps } from '../../later-steps.ts';
import { withStepNotes } from '../../step-notes.ts';
import type { MilestoneTests } from '../../suite.ts';
import { anyConversation } from './milestones/any-conversation.ts';
import { appendsWhatIsNew } from './milestones/appends-what-is-new.ts';
import { commitsByMajority } from './milestones/commits-by-majority.ts';
import { consistencyCheck } from './milestones/consistency-check.ts';
import { fastBacktracking } from './milestones/fast-backtracking.ts';
import { followerCommits } from './milestones/follower-commits.ts';
import { leaderAppends } from './milestones/leader-appends.ts';
import { messageOverhead } from './milestones/message-overhead.ts';
import { onlyItsOwnTerm } from './milestones/only-its-own-term.ts';
import { randomFaults } from './milestones/random-faults.ts';
import { repairsLogs } from './milestones/repairs-logs.ts';
import { sendsWhatIsMissing } from './milestones/sends-what-is-missing.ts';
import { smallSaves } from './milestones/small-saves.ts';
import { putsEntries, recordsReplies, setsIndexes, startsAtNextIndex } from './milestones/step-notes.ts';
import type { en } from './texts/en.ts';

const ownTests: MilestoneTests<Replication, typeof en> = {
  'leader-appends': withStepNotes(leaderAppends, setsIndexes),
  'consistency-check': withStepNotes(consistencyCheck, putsEntries),
  'appends-what-is-new': appendsWhatIsNew,
  'follower-commits': followerCommits,
  'unordered-messages': anyConversation,
  'sends-what-is-missing': withStepNotes(sendsWhatIsMissing, startsAtNextIndex),
  'repairs-logs': withStepNotes(repairsLogs, recordsReplies),
  'commits-by-majority': commitsByMajority,
  'only-its-own-term': onlyItsOwnTerm,
  'random-faults': randomFaults,
  'message-overhead': messageOverhead,
  'small-saves': smallSaves,
  'fast-backtracking': fastBacktracking,
};

export const tests = blameLaterSteps(ownTests, {
  onAppendEntries: 'consistency-check',
  sendEntries: 'sends-what-is-missing',
  onAppendEntriesReply: 'repairs-logs',
});
