/** Tests which marks are certain, and which rules and exceptions count by default. */
import { readFileSync, rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createSmallClass, forFiles, solution } from '../../testing/small-class.ts';
import { listActions } from '../overview/findings.ts';

type Files = Record<string, string>;

const deadline = 'stages: 3\ndeadline: 2026-12-01\ntimezone: UTC\n';
const perDay = `${deadline}late: { percent-per-day: 10 }\n`;
const override = (rule: string, student = 'ada'): string =>
  `\noverrides: { student: ${student}, ${rule}, reason: oral, FOR }`;

/** Grades Ada's files. Their names follow Canvas, or Blackboard if they begin with `HW`. */
function createClass(files: Files, courseFiles: Files = {}, stage = ['3']) {
  const small = createSmallClass(stage);
  for (const [name, text] of Object.entries(files)) small.write(`class/${name}`, text);
  const submitted = Object.fromEntries(Object.entries(files).map(([name, text]) => [name.replace(/.*[_/]/, ''), text]));
  const [course] = Object.entries(courseFiles).map(([name, text]) =>
    small.write(name, text.replace('FOR', forFiles(submitted))),
  );
  const roster = small.write('roster.csv', 'Name,ID,Login,Raft Weekend\nBen,8,ben,\nAda,7,ada,');
  return { ...small, grade: (more = {}) => small.run({ roster, ...(course && { course }), ...more }) };
}

const full = { 'ada_7_1_election.ts': solution(99) };
const partial = { 'ada_7_1_election.ts': solution(1) };
const archive = { 'ada_7_2_rest.rar': 'Rar!' };
const mailed = { 'ada/election.ts': solution(1) };
const best = 'stages: 3\nbest: { count: 1, of: [7, 9] }';

test.for<[string, Files, string | undefined, RegExp[]]>([
  ['an archive beside a missing stage', { ...full, ...archive }, 'stages: 3-4', [/rest.rar.*override/]],
  ['an archive without a course', { ...partial, ...archive }, undefined, [/rest.rar.*override/]],
  [
    'an archive and another override',
    { ...full, ...archive },
    `stages: 3-4${override('stage: 3, points: 5')}`,
    [/rar/],
  ],
  ['an archive that may have a better choice', { ...full, ...archive }, best, [/rar/]],
  ['work without a time', mailed, perDay, [/time.*"mark"/]],
])('%s leaves the mark open, and names the remedy', async ([, files, rules, questions]) => {
  const { counted, grade } = await createClass(files, rules ? { 'course.yaml': rules } : {}).grade();
  const [row] = counted.students;

  expect([row?.mark?.value, grade || undefined]).toEqual([undefined, undefined]);
  expect(row?.questions).toEqual(questions.map((each) => expect.stringMatching(each)));
  expect(listActions(counted)[0]).toMatchObject({ kind: 'blank', name: 'Ada', text: row?.questions?.join(' ') });
});

test.for<[string, Files, string, string]>([
  ['an archive beside full points', { ...full, ...archive }, 'stages: 3', '100'],
  [
    'an archive beside a full choice',
    { ...full, ...archive, 'ada_7_3_gossip.ts': solution(99, 'gossip') },
    best,
    '100',
  ],
  ['an archive and points by hand', { ...full, ...archive }, `stages: 3-4${override('stage: 4, points: 0')}`, '50'],
  ['an archive and a mark by hand', { ...partial, ...archive }, `stages: 3${override('mark: 7')}`, '7'],
  ['work without a time and a mark by hand', mailed, perDay + override('mark: 7'), '7'],
])('%s gives a certain mark', async ([, files, rules, expected]) => {
  const { counted, grade } = await createClass(files, { 'course.yaml': rules }).grade();

  expect([grade, counted.students[0]?.questions]).toEqual([expected, undefined]);
  expect(listActions(counted)).toMatchObject([{ kind: 'missing', name: 'Ben' }]);
});

const twoDaysLate = { 'HW_ada_attempt_2026-12-03-10-00-00_election.ts': solution(99) };
const extension = 'extensions: { ada: 2026-12-04 }';
const privateFile = 'course.private.yaml';

/** The first file is passed with `--course`. */
test.for<[string, Files, string | undefined, RegExp?]>([
  ['only exceptions', { 'course.yaml': perDay, [privateFile]: extension }, '100'],
  ['only exceptions, named', { [privateFile]: extension, 'course.yml': perDay }, '100'],
  ['a full copy', { 'course.yaml': perDay, [privateFile]: perDay + extension }, '100'],
  ['a full copy alone', { [privateFile]: perDay + extension }, '100'],
  ['exceptions in both', { 'course.yaml': perDay + extension, [privateFile]: override('stage: 3, points: 50') }, '50'],
  ['an empty private file', { 'course.yaml': perDay, [privateFile]: '' }, '80'],
  ['a course of another name', { 'second.yaml': perDay, [privateFile]: extension }, '80'],
  [
    'an extension without a submission',
    { 'course.yaml': perDay, [privateFile]: 'extensions: { ben: 2026-12-04 }' },
    '80',
  ],
  ['other rules', { 'course.yaml': perDay, [privateFile]: deadline + extension }, undefined, /No gradebook.*"late"/],
  [
    'a misspelled extension',
    { 'course.yaml': perDay, [privateFile]: 'extensions: { adda: 2026-12-04 }' },
    undefined,
    /No gradebook.*private.yaml, line 1: "adda"/,
  ],
  ['a misspelled override', { 'second.yaml': perDay + override('mark: 1', 'adda') }, undefined, /No gradebook.*"adda"/],
])('the private file: %s', async ([, courseFiles, grade, line = /^(?!.*No gradebook)/s]) => {
  expect(await createClass(twoDaysLate, courseFiles).grade()).toMatchObject({
    grade,
    text: expect.stringMatching(line),
  });
});

test('a private file that the last run used must not disappear', async () => {
  const { grade, result } = createClass(twoDaysLate, { 'course.yaml': perDay, [privateFile]: extension });
  await grade();
  rmSync(result(`../${privateFile}`));

  await expect(grade()).rejects.toThrow(/--course .*course.private.yaml/);
  expect((await grade({ newCalculation: true })).grade).toBe('80');
});

test.for<Files>([{}, { 'course.yaml': 'stages: 1' }])(
  'with %j, the main path counts, but a folder that has counted all milestones needs a confirmation',
  async (courseFiles) => {
    const { grade, result, write } = createClass(
      { 'ada_7_1_concurrency.ts': solution(1, 'concurrency') },
      courseFiles,
      ['1'],
    );
    const { report, grade: onMainPath } = await grade();
    const points = report.students[0]?.points?.earned ?? 0;
    expect(Number(onMainPath)).toBeCloseTo((100 * points) / 18);
    rmSync(result('settings.json'));
    expect((await grade()).grade, 'without its settings').toBe(onMainPath);

    const settings = readFileSync(result('settings.json'), 'utf8');
    write('class-graded/settings.json', settings.replaceAll('"main-path"', '"all"'));
    await expect(grade()).rejects.toThrow('instead of "all"');
    expect((await grade({ newCalculation: true })).grade).toBe(onMainPath);
  },
);
