/** Tests a function that runs tasks one after another, and a function that runs them all at once. */
import { inOrder } from '../../../async-scenario.ts';
import { checkOverlap, checkTasks, commonPlans, manyTasks, type TaskRunner, throwsAtOnce } from '../tasks.ts';

const serial: TaskRunner = { way: 'oneAfterAnother', limit: 1 };
const concurrent: TaskRunner = { way: 'allAtOnce', limit: manyTasks.length };

export const oneAfterAnother = inOrder(() => [
  ...[...commonPlans, [{ takes: 1000 }, throwsAtOnce, { takes: 1000 }]].map((plans) => checkTasks(serial, plans)),
  ...[...commonPlans, manyTasks].map((plans) => checkTasks(concurrent, plans)),
  ...[serial, concurrent].map(checkOverlap),
]);
