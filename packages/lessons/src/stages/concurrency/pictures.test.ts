/** Tests that a picture of stage 01 includes the operations that the student's code does not wait for. */
import { expect, test } from 'vitest';
import { incrementTwice, runTasks } from './pictures.ts';

test('a write without `await` is no lost update if the next caller reads its value', async () => {
  const { result, group } = await incrementTwice('', (cell, lock) =>
    lock.run(async () => void cell.write((await cell.read()) + 1)),
  );
  expect(group.rows[1]?.bars.map(({ text }) => text)).toEqual(['read 6', 'write 7']);
  expect(result).toBe(7);
});

test('two callers that read the same value lose an update, also without `await`', async () => {
  const { result } = await incrementTwice('', async (cell) => void cell.write((await cell.read()) + 1));
  expect(result).toBe(6);
});

test('tasks that start after the function has returned are drawn', async () => {
  const { result } = await runTasks('', async ([a, b, c]) => void a?.().then(b).then(c));
  expect(result).toBe(900);
});
