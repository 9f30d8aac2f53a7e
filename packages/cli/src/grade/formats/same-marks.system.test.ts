/** Tests that `grade`, `class grade` and each format give the same marks. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { startWeekend } from '@weekend/workshop/testing/weekend';
import { expect, test } from 'vitest';

const afterStep = (step: number): string =>
  readFileSync(join(root, `solutions/01-concurrency/checkpoints/step-${step}.ts`), 'utf8');

const files = {
  finished: afterStep(2),
  half: afterStep(1),
  wrong: afterStep(2).replace('results.push(', 'results.append('),
};

function createClass(course?: string) {
  const folder = temporaryFolder();
  if (course) writeFileSync(join(folder, 'course.yaml'), course);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(folder, 'class', name), { recursive: true });
    writeFileSync(join(folder, 'class', name, 'concurrency.ts'), text);
  }
  const run = async (command: string) => (await startWeekend(command.split(' '), process.env, folder)).stdout;
  return { folder, run, json: async (command: string) => JSON.parse(await run(command)) };
}

const scoreOf = ({ score, tests }: { score?: number; tests: { score: number }[] }): number =>
  score ?? tests.reduce((sum, each) => sum + each.score, 0);

test.for([{ course: undefined }, { course: 'stages: [concurrency]' }])(
  'with the course $course, a finished, a half-done and a wrong file get the same marks everywhere',
  { timeout: 300_000 },
  async ({ course }) => {
    const marks = [100, 55.56, 44.44];
    const { run, json } = createClass(course);
    const { students } = await json('class grade class --stage concurrency --no-docker --json');
    for (const [i, name] of Object.keys(files).entries()) {
      const command = `grade concurrency --submission class/${name}`;
      if (course) expect(await run(`grade --submission class/${name}`)).toContain(`Mark: ${marks[i]} `);
      const gradescope = scoreOf(await json(`${command} --format gradescope`));
      expect([students[i].mark.value, gradescope], name).toEqual([marks[i], marks[i]]);
      expect(await json(`${command} --format classroom`)).toMatchObject({
        score: Math.round(gradescope),
        'max-score': 100,
      });
    }
  },
);

test.for([
  { name: 'finished', milestones: 'main-path', code: 0, earned: 18, possible: 18 },
  { name: 'finished', milestones: 'all', code: 1, earned: 18, possible: 100 },
] as const)(
  'if $milestones counts, both commands and all files give a $name main path $earned of $possible and the exit code $code',
  async ({ name, milestones, code, earned, possible }) => {
    const { folder } = createClass(`stages: [concurrency]\nmilestones: ${milestones}`);
    for (const other of Object.keys(files))
      if (other !== name) rmSync(join(folder, 'class', other), { recursive: true });
    const start = (command: string) => startWeekend(command.split(' '), process.env, folder);
    const read = (file: string): string => readFileSync(join(folder, 'class-graded', file), 'utf8');

    for (const command of [`grade --submission class/${name}`, 'class grade class --no-docker'])
      expect(await start(command), command).toMatchObject({
        code,
        stdout: expect.stringContaining(`${earned} of ${possible}`),
      });
    expect(read('class.csv')).toContain(`${name},${earned},${possible},`);
    expect(read('class.html')).toContain(`>${earned} of ${possible}<`);
    expect(JSON.parse(read('class.json')).students).toMatchObject([
      { passed: code === 0, points: { earned, possible } },
    ]);
  },
);

test('an unusable file costs only its stage, and a wrong one gets its report and its warning', async () => {
  const { folder, json } = createClass('milestones: main-path\nstages: [concurrency]');
  // The name looks like the code of a system error.
  writeFileSync(join(folder, 'class/wrong/EECS-election.zip'), 'damaged');
  const result = await json('grade concurrency election --submission class/wrong --format classroom');
  // The two stages count equally: 8 of 18 points, and none.
  expect(result).toMatchObject({ score: 22, 'max-score': 100 });
  expect(result.tests[0].output).toMatch(/Expected: .*failure: concurrency.ts:\d+.*Write `results.push/s);
  expect(result.tests.at(-1)).toMatchObject({ passed: false, output: expect.stringContaining('EECS-election.zip') });
});

test('a file that is too large gets no points, but a misspelled path gets no result', async () => {
  const { folder, run, json } = createClass('milestones: main-path');
  writeFileSync(join(folder, 'large.ts'), ' '.repeat(2 ** 21));
  expect(await json('grade concurrency --submission large.ts --format classroom')).toMatchObject({
    score: 0,
    'max-score': 100,
  });
  expect(await run('grade concurrency --submission larg.ts --format classroom')).toBe('');
});
