/** The milestones of stage 07, one per file, in the order in which students write the code. */
import type { Snapshots } from '@weekend/raft';
import type { MilestoneTests } from '../suite.ts';
import { chunks } from './milestones/chunks.ts';
import { compaction } from './milestones/compaction.ts';
import { content } from './milestones/content.ts';
import { install } from './milestones/install.ts';
import { lastIncluded } from './milestones/last-included.ts';
import { outdatedSnapshot } from './milestones/outdated-snapshot.ts';
import { randomFaults } from './milestones/random-faults.ts';
import { restart } from './milestones/restart.ts';
import type { en } from './texts/en.ts';

export const tests: MilestoneTests<Snapshots, typeof en> = {
  content,
  'last-included': lastIncluded,
  compaction,
  restart,
  install,
  'outdated-snapshot': outdatedSnapshot,
  chunks,
  'random-faults': randomFaults,
};
