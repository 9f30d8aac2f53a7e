/** The milestones of stage 07, one per file, in the order in which students write the code. */

import type { Snapshots } from '@weekend/raft';
import { blameLaterSteps } from '../../later-steps.ts';
import { withStepNotes } from '../../step-notes.ts';
import type { MilestoneTests } from '../../suite.ts';
import { chunks } from './milestones/chunks.ts';
import { compaction } from './milestones/compaction.ts';
import { content } from './milestones/content.ts';
import { install } from './milestones/install.ts';
import { lastIncluded } from './milestones/last-included.ts';
import { outdatedSnapshot } from './milestones/outdated-snapshot.ts';
import { randomFaults } from './milestones/random-faults.ts';
import { restart } from './milestones/restart.ts';
import { collectsParts, describesSnapshot, receivesSnapshot } from './milestones/step-notes.ts';
import type { en } from './texts/en.ts';

const ownTests: MilestoneTests<Snapshots, typeof en> = {
  content: withStepNotes(content, describesSnapshot),
  'last-included': lastIncluded,
  compaction,
  restart,
  install: withStepNotes(install, receivesSnapshot),
  'outdated-snapshot': outdatedSnapshot,
  chunks: withStepNotes(chunks, collectsParts),
  'random-faults': randomFaults,
};

export const tests = blameLaterSteps(ownTests, {
  onWritten: 'last-included',
  onRestored: 'restart',
  sendSnapshot: 'install',
  onInstallSnapshot: 'install',
  onInstallSnapshotReply: 'chunks',
});
