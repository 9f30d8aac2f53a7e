/** The milestones of stage 06, one per file, in the order in which students write the code. */
import type { LogStore } from '@weekend/log-store';
import type { MilestoneTests } from '../../suite.ts';
import { allOrNothing } from './milestones/all-or-nothing.ts';
import { close } from './milestones/close.ts';
import { crashAgain } from './milestones/crash-again.ts';
import { damagedMiddle } from './milestones/damaged-middle.ts';
import { diskFull } from './milestones/disk-full.ts';
import { durable } from './milestones/durable.ts';
import { groupCommit } from './milestones/group-commit.ts';
import { largeLog } from './milestones/large-log.ts';
import { order } from './milestones/order.ts';
import { saveAndRestore } from './milestones/save-and-restore.ts';
import { tails } from './milestones/tails.ts';
import { tornTail } from './milestones/torn-tail.ts';
import type { en } from './texts/en.ts';

export const tests: MilestoneTests<LogStore, typeof en> = {
  'save-and-restore': saveAndRestore,
  'list-tails': tails,
  durable: durable,
  'save-order': order,
  'group-commit': groupCommit,
  close: close,
  'all-or-nothing': allOrNothing,
  'torn-tail': tornTail,
  'damaged-middle': damagedMiddle,
  'disk-full': diskFull,
  'large-log': largeLog,
  'crash-again': crashAgain,
};
