/** Two examples of tests for your own code. Change them and add more. */
import { NotWritten } from '@weekend/protocol';
import type { Machine, Task } from '@weekend/scheduling';
import { expect, test } from 'vitest';
import { scheduling } from './scheduling.ts';

console.info('Examples give no points. The graded tests are in graded.test.ts.');

const task = (id: string, size: number, priority = 0): Task => ({
  id,
  job: id,
  count: 1,
  priority,
  cpu: size,
  memory: size,
  affinities: [],
});

const machine = (id: string, size: number): Machine => ({
  id,
  labels: [],
  cpu: size,
  memory: size,
  freeCpu: size,
  freeMemory: size,
  tasks: [],
});

example('small tasks share a machine, so that a large task has room', () => {
  const machines = [machine('m1', 10), machine('m2', 10)];
  const queue = [task('t1', 2), task('t2', 2), task('t3', 10)];

  const placements = scheduling.schedule(machines, queue, 2);

  expect(placements).toHaveLength(3);
  expect(machines.map(({ freeCpu }) => freeCpu).sort()).toEqual([0, 6]);
});

example('the second of two plans for the same room is rejected', () => {
  const cell = { m1: machine('m1', 1) };

  const first = scheduling.commit(cell, [{ task: task('t1', 1), machine: 'm1' }], 'incremental');
  const second = scheduling.commit(cell, [{ task: task('t2', 1), machine: 'm1' }], 'incremental');

  expect(first).toEqual([]);
  expect(second).toHaveLength(1);
});

/** Runs an example. If it needs a function that is not written yet, the test is skipped and names this function. */
function example(name: string, body: () => void): void {
  test(name, ({ skip }) => {
    try {
      body();
    } catch (error) {
      if (!(error instanceof NotWritten)) throw error;
      console.warn(`Skipped, because a function is ${error.message}`);
      skip(error.message);
    }
  });
}
