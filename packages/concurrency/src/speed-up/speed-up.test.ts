import { describe, expect, test } from 'vitest';
import { amdahl, parallelShare, speedUps } from './amdahl.ts';
import { asSvg } from './as-svg.ts';
import { asText } from './as-text.ts';
import { measure } from './measure.ts';

/**
 * Returns the running times that Amdahl's law predicts for these numbers of workers. `share`: the part of the job that
 * can run in parallel.
 */
const times = (share: number, ...workers: number[]) =>
  workers.map((each) => ({ workers: each, ms: 1000 / amdahl(share, each) }));

describe('the parallel share', () => {
  test.each([0, 0.5, 0.9, 0.95, 1])('is found in the times of a job that is %d parallel', (share) => {
    expect(parallelShare(speedUps(times(share, 1, 2, 4, 8)))).toBeCloseTo(share, 10);
  });

  test('is never negative, even if more workers are slower', () => {
    const slower = [
      { workers: 1, ms: 100 },
      { workers: 2, ms: 150 },
    ];
    expect(parallelShare(speedUps(slower))).toBe(0);
  });

  test('is missing if only one worker was measured', () => {
    expect(parallelShare(speedUps([{ workers: 1, ms: 100 }]))).toBe(0);
  });
});

test('as text: a table, and the points on their curve', () => {
  const text = asText(times(0.9, 1, 2, 3, 4), 4);

  expect(text).toContain('      2    550 ms      1.82     1.82');
  expect(text).toContain('This fits P = 0.900: with more workers, the speed-up is at most 10.0.');
  expect(text.match(/●/g)).toHaveLength(5);
  expect(text).toMatchInlineSnapshot(`
    "workers      time  speed-up   Amdahl
          1   1000 ms      1.00     1.00
          2    550 ms      1.82     1.82
          3    400 ms      2.50     2.50
          4    325 ms      3.08     3.08

       3.2 │
       3.0 │                     ···●
       2.7 │                  ···
       2.5 │               ·●·
       2.2 │            ···
       2.0 │         ···
       1.7 │      ··●
       1.5 │    ··
       1.2 │  ··
       1.0 │●·
       0.7 │
       0.5 │
       0.2 │
       0.0 │
           └─────────────────────────
            1       2       3       4

    This fits P = 0.900: with more workers, the speed-up is at most 10.0.
    ● measured   · Amdahl for that P   on 4 processors"
  `);
});

test('as text: points with more workers than processors do not count for the parallel share', () => {
  const stuck = [...times(1, 1, 2), { workers: 3, ms: 500 }, { workers: 4, ms: 500 }];
  expect(asText(stuck, 2)).toContain('P = 1.000: with more workers, the speed-up has no limit');
});

test('in Japanese: the table and the picture contain no English words', () => {
  const measured = times(0.9, 1, 2);
  expect(asText(measured, 2, 'ja')).not.toMatch(/[a-z]{3}/);
  expect(asSvg(measured, 2, 'ja').replace(/<.*?>|countPrimesOn/g, '')).not.toMatch(/[a-z]{3}/);
});

test('as a picture: contains every point and no invalid number', () => {
  const svg = asSvg(times(0.9, 1, 2, 3, 4), 2);
  expect(svg.match(/<circle /g)).toHaveLength(4);
  expect(svg).toContain('it fits P = 0.900');
  expect(svg).not.toMatch(/NaN|Infinity|undefined/);
  expect(asSvg([{ workers: 1, ms: 10 }], 1)).not.toMatch(/NaN|Infinity|undefined/);
});

/** Returns a submission that counts no primes. `threads` has the number of different results in each of its runs. */
const submission = (countPrimes: string) =>
  `data:text/javascript,${encodeURIComponent(`import { threadId } from 'node:worker_threads';
  export const threads = [];
  export const concurrency = {
    countPrimes(from, to) { ${countPrimes} },
    async countPrimesOn(workers, from, to) {
      const part = Math.ceil((to - from) / 5);
      const parts = [0, 1, 2, 3, 4].map((index) => workers.run(index * part, (index + 1) * part));
      return threads.push(new Set(await Promise.all(parts)).size);
    },
  };`)}`;

describe('measuring', () => {
  test('runs the submission with one, two and three threads', async () => {
    const file = submission('return threadId');
    const measured = await measure(file, { most: 3, below: 100 });
    expect((await import(file)).threads).toEqual([1, 1, 1, 2, 2, 2, 3, 3, 3]);
    expect(measured.map(({ workers }) => workers)).toEqual([1, 2, 3]);
    for (const { ms } of measured) expect(ms).toBeGreaterThan(0);
  });

  test('fails with the error that the submission throws in its thread', async () => {
    const measuring = measure(submission('throw new Error("not today")'), { most: 2, below: 100 });
    await expect(measuring).rejects.toThrow('not today');
  });
});
