/** Tests the live line and the estimate of `class grade` with a fake clock. */
import { EventEmitter, once } from 'node:events';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { findStage } from '@weekend/workshop/stages';
import { election, referenceText } from '@weekend/workshop/testing/submissions';
import { afterEach, expect, test, vi } from 'vitest';
import { handInElection } from '../testing/class-command.ts';
import { gradeWithPoints } from '../testing/grades.ts';
import { readClassFolder } from './collect/students.ts';
import { collectClass } from './collect/submission.ts';
import { gradeClass } from './grade-class.ts';
import type { SubmissionGrader } from './graders.ts';
import { printLine, printProgress } from './progress.ts';
import { Timeline } from './timeline.ts';

const wasTerminal = { stdout: process.stdout.isTTY, stderr: process.stderr.isTTY };

afterEach(() => {
  process.stdout.isTTY = wasTerminal.stdout;
  process.stderr.isTTY = wasTerminal.stderr;
  vi.useRealTimers();
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

/** Grades one file for each of the `seconds`. No milestone begins before `startSeconds`. Returns each line with the true time left. */
async function watchRun(seconds: number[], { jobs = 1, startSeconds = 0, output = 'terminal', isSwarm = false } = {}) {
  const [folder, out] = [temporaryFolder(), temporaryFolder()];
  for (const i of seconds.keys()) handInElection(folder, `s${10 + i}`, `${referenceText}// ${i}`);
  const submissions = await collectClass((await readClassFolder(folder)).students, [election], out);

  vi.useFakeTimers({ toFake: ['performance', 'setInterval', 'clearInterval'] });
  vi.stubEnv('WEEKEND_PLAIN', output === 'plain' ? '1' : undefined);
  process.stdout.isTTY = process.stderr.isTTY = output !== 'pipe';
  const lines: { text: string; ms: number }[] = [];
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => {
    return lines.push({ text: String(text).replace('\r\x1b[K', ''), ms: performance.now() }) > 0;
  });

  const clock = new EventEmitter();
  async function reach(ms: number) {
    while (performance.now() < ms) await once(clock, 'second');
  }
  const queue = [...seconds];
  const grader: SubmissionGrader = async ({ file, onMilestone }) => {
    const ms = 1000 * (queue.shift() as number);
    await reach(1000 * startSeconds);
    if (!isSwarm) onMilestone?.('one-vote-a-term');
    await reach(performance.now() + ms);
    return { ...gradeWithPoints(file, 10), ...(ms === 0 && { problem: 'does not load' }) };
  };
  const { signal } = new AbortController();
  const order = { release: '1.0.0', submissions, out, stages: [election], jobs, grader, signal };
  const run = gradeClass({ ...order, printLine, printProgress });
  while (vi.getTimerCount() > 0) {
    vi.advanceTimersByTime(1000);
    clock.emit('second');
    await new Promise(setImmediate);
  }
  await run;
  const graded = lines.filter(({ text }) => text.startsWith('['));
  return graded.map(({ text, ms }) => ({ text, secondsLeft: ((graded.at(-1)?.ms as number) - ms) / 1000 }));
}

async function listEstimates(...run: Parameters<typeof watchRun>) {
  return (await watchRun(...run)).flatMap(({ text, secondsLeft }) => {
    const [, graded, amount, unit] = /^\[(\d+).*about (\d+) (s|min) left/.exec(text) ?? [];
    return unit ? { graded: Number(graded), ratio: (Number(amount) * (unit === 's' ? 1 : 60)) / secondsLeft } : [];
  });
}

test('a terminal shows the oldest running file, its milestone and its time', async () => {
  const texts = (await watchRun([5, 70], { jobs: 2, startSeconds: 2 })).map(({ text }) => text);
  expect(texts[0]).toBe('[0/2] s10 · election · 0:01');
  expect(texts).toContain('[0/2] s10 · election · milestone 3/11 · 0:04');
  expect(texts).toContain('[1/2] s11 · election · milestone 3/11 · 1:05');
});

test.for(['pipe', 'plain'])('the output %s gets only one line for each file', async (output) => {
  const texts = (await watchRun([5, 70], { output })).map(({ text }) => text);
  expect(texts).toEqual([
    expect.stringMatching(/s10 · election: .*\n$/),
    expect.stringMatching(/s11 · election: .*\n$/),
  ]);
});

test.for([1, 2, 4, 6, 8])(
  'with %i jobs and a slow start, 14 equal files get an early and true estimate',
  async (jobs) => {
    const estimates = await listEstimates([41, 40, 39, 41, 39, 40, 39, 40, 40, 41, 39, 40, 40, 40], {
      jobs,
      startSeconds: 240,
    });
    expect(estimates[0]?.graded).toBeLessThan(7);
    expect(estimates.filter(({ ratio }) => ratio < 0.5 || ratio > 2)).toEqual([]);
  },
);

test.for([
  ['four students', [20, 20, 20, 20, 20, 20], {}, 4],
  ['no file that does not load', [0, 0, 0, 20, 20, 20, 20, 20, 20], {}, 7],
  ['quick files only after the slow ones before them', [50, 51, 52, 1, 1, 1, 1, 30, 30, 30, 30], { jobs: 4 }, 6],
  ['the other files while one is slow', [90, 19, 20, 21, ...Array(17).fill(20)], { jobs: 4 }, 3],
  ['no start of a swarm', [19, ...Array(11).fill(20)], { jobs: 2, startSeconds: 240, isSwarm: true }, 6],
] as const)('the first estimate counts %s', async ([, seconds, options, graded]) => {
  const [first] = await listEstimates([...seconds], options);
  expect(first?.graded).toBe(graded);
  expect(Math.abs(Math.log2(first?.ratio ?? 0))).toBeLessThanOrEqual(1);
});

test('each stage has its own average', async () => {
  vi.useFakeTimers();
  const slow = findStage('kv-store');
  const stages = [election, slow, election, slow, slow];
  const timeline = new Timeline(stages, 1);
  for (const [i, stage] of stages.slice(0, 4).entries())
    await timeline.record(`s${i}`, stage, async (onMilestone) => {
      onMilestone('first');
      vi.advanceTimersByTime(stage === slow ? 60_000 : 1000);
      return { stage: stage.name, kind: 'graded', seed: 1, grade: gradeWithPoints('a.ts', 10) };
    });
  expect(timeline.estimateRemainingMs()).toBe(60_000);
});
