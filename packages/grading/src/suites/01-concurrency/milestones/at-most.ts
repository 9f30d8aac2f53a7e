/** Tests a task pool: it never runs more tasks than allowed, and never fewer while some are waiting. */
import { inOrder } from '../../../async-scenario.ts';
import { errorsOf } from '../coroutine-test.ts';
import {
  checkOverlap,
  checkTasks,
  commonPlans,
  manyTasks,
  randomPlans,
  simultaneousTasks,
  throwsAtOnce,
} from '../tasks.ts';

const pool = (limit: number) => ({ way: 'atMost', limit }) as const;

export const atMost = inOrder((randomOptions) => [
  ...[2, 1, 10].flatMap((limit) => commonPlans.map((plans) => checkTasks(pool(limit), plans))),
  ...errorsOf('task 1').map((value) => checkTasks(pool(1), [{ ...throwsAtOnce, value }, { takes: 1000 }])),
  checkTasks(pool(70), manyTasks),
  ...randomPlans(randomOptions).map((plans, index) => checkTasks(pool(1 + (index % 4)), plans)),
  checkOverlap(pool(2)),
  checkTasks(pool(3), simultaneousTasks),
]);
