/** The milestones of stage 01, one per file, in the order in which students write the code. */
import type { Concurrency } from '@weekend/concurrency';
import type { MilestoneTests } from '../../suite.ts';
import { amdahl } from './milestones/amdahl.ts';
import { atMost } from './milestones/at-most.ts';
import { channel } from './milestones/channel.ts';
import { future } from './milestones/future.ts';
import { longLoop } from './milestones/long-loop.ts';
import { lostUpdate } from './milestones/lost-update.ts';
import { mutex } from './milestones/mutex.ts';
import { oneAfterAnother } from './milestones/one-after-another.ts';
import { sharedCounter } from './milestones/shared-counter.ts';
import { twoLocks } from './milestones/two-locks.ts';
import { workers } from './milestones/workers.ts';
import type { en } from './texts/en.ts';

export const tests: MilestoneTests<Concurrency, typeof en> = {
  'one-after-another': oneAfterAnother,
  'at-most': atMost,
  'long-loop': longLoop,
  future: future,
  'lost-update': lostUpdate,
  mutex: mutex,
  channel: channel,
  'two-locks': twoLocks,
  workers: workers,
  'shared-counter': sharedCounter,
  amdahl: amdahl,
};
