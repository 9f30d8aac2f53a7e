/** The milestones of stage 05, one per file, in the order in which students write the code. */
import type { KeyValue } from '@weekend/raft';
import type { MilestoneTests } from '../suite.ts';
import { answeredWhenApplied } from './answered-when-applied.ts';
import { compareAndSet } from './compare-and-set.ts';
import { confirmedReads } from './confirmed-reads.ts';
import { defaultReads } from './default-reads.ts';
import { exactlyOnce } from './exactly-once.ts';
import { fiveNodes } from './five-nodes.ts';
import { histories } from './histories.ts';
import { indexes } from './indexes.ts';
import { leadershipLost } from './leadership-lost.ts';
import { lists } from './lists.ts';
import { newLeaderReads } from './new-leader-reads.ts';
import { sameStateMachine } from './same-state-machine.ts';
import { staleReadStory } from './stale-read-story.ts';
import { staleReads } from './stale-reads.ts';
import type { en } from './texts/en.ts';
import { transactions } from './transactions.ts';

export const tests: MilestoneTests<KeyValue, typeof en> = {
  indexes: indexes,
  'lists-and-deletes': lists,
  'compare-and-set': compareAndSet,
  'answered-when-applied': answeredWhenApplied,
  'exactly-once': exactlyOnce,
  'same-state-machine': sameStateMachine,
  'leadership-lost': leadershipLost,
  'stale-reads': staleReads,
  'confirmed-reads': confirmedReads,
  'new-leader-reads': newLeaderReads,
  'default-reads': defaultReads,
  'stale-read-story': staleReadStory,
  histories: histories,
  'five-nodes': fiveNodes,
  transactions,
};
