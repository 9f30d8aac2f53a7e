/** Tests that the site distinguishes an endless loop from a slow computer. */
import type { Job } from '@weekend/runner/isolation/events';
import { defaultLimits } from '@weekend/runner/isolation/limits/time-limits';
import { afterEach, expect, test, vi } from 'vitest';
import type { GraderEvent } from './messages.ts';
import { runWorker } from './run-worker.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Starts a grade whose worker then is silent for twice the time limit. */
function startSilentGrade() {
  vi.useFakeTimers();
  const workers: FakeWorker[] = [];
  class FakeWorker {
    onmessage = (_: { data: string }): void => {};
    terminate = vi.fn();
    postMessage = (): number => workers.push(this);
    send = (event: GraderEvent): void => this.onmessage({ data: JSON.stringify(event) });
  }
  vi.stubGlobal('Worker', FakeWorker);
  const run = runWorker(
    { job: {} as Job, sources: {}, files: {}, solutions: [], reportsPosition: false },
    defaultLimits,
    {},
    '',
  );
  const milestones = [{ id: 'a', title: '', points: 1, rule: '', hint: '' }];
  workers[0]?.send({ kind: 'suite', milestones, randomOptions: { seed: 1, seeds: 1 } });
  vi.advanceTimersByTime(2 * defaultLimits.timeMs);
  const [grader, search] = workers as [FakeWorker, FakeWorker];
  return { run, grader, search };
}

test('a slow worker still delivers its verdict', async () => {
  const { run, grader, search } = startSilentGrade();
  for (let call = 0; call < 200; call++) {
    search.send({ kind: 'position', frame: 'at a.ts:3:1' });
    search.send({ kind: 'progress', calls: call });
  }
  grader.send({ kind: 'proved', id: 'a', outcome: { kind: 'passed' }, ms: 1 });
  expect(search.terminate).toHaveBeenCalled();
  grader.send({ kind: 'exit' });
  expect(await run).toMatchObject({ ending: { kind: 'done' }, proofs: [{ id: 'a' }] });
});

test('a call that keeps running statements is an endless loop', async () => {
  const { run, search } = startSilentGrade();
  for (let report = 0; report < 200; report++) search.send({ kind: 'position', frame: 'at a.ts:3:1' });
  expect((await run).ending).toEqual({ kind: 'out-of-time', frames: ['at a.ts:3:1'] });
});

test('a computer on which nothing happens is too busy', async () => {
  const { run } = startSilentGrade();
  vi.advanceTimersByTime(20 * defaultLimits.timeMs);
  expect((await run).ending).toEqual({ kind: 'called-off', isComputerBusy: true });
});
