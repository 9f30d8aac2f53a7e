/** The milestones of stage 12, one per file, in the order in which students write the code. */
import type { Scheduling } from '@weekend/scheduling';
import type { MilestoneTests } from '../../suite.ts';
import { affinity } from './milestones/affinity.ts';
import { batchSampling } from './milestones/batch-sampling.ts';
import { binPacking } from './milestones/bin-packing.ts';
import { fewCandidates } from './milestones/few-candidates.ts';
import { lateBinding } from './milestones/late-binding.ts';
import { onePass } from './milestones/one-pass.ts';
import { optimisticCommit } from './milestones/optimistic-commit.ts';
import { preemption } from './milestones/preemption.ts';
import type { en } from './texts/en.ts';

export const tests: MilestoneTests<Scheduling, typeof en> = {
  'bin-packing': binPacking,
  affinity,
  'few-candidates': fewCandidates,
  'one-pass': onePass,
  'optimistic-commit': optimisticCommit,
  preemption,
  'batch-sampling': batchSampling,
  'late-binding': lateBinding,
};
