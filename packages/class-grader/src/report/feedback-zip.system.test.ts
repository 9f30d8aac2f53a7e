/** Tests that Moodle can give each page of `feedback.zip` to its student, and to no other. */
import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { createSmallClass, forSolution, solution } from '../../testing/small-class.ts';

const head = 'Identifier,Full name,Group,Grade,Maximum grade,Last modified (submission),Last modified (grade)';
const person = (id: number, name: string, group = '', grade = ''): string =>
  `Participant ${id},${name},${group},${grade},100,3 December 2026 10:00,-`;

/** Returns the archive's pages by their paths. */
async function readPages(files: Record<string, string>, people: string[], rules = '') {
  const { write, run } = createSmallClass();
  for (const [path, text] of Object.entries(files)) write(`class/${path}`, text);
  const { feedback: archive } = await run({
    course: write('course.yaml', `stages: 3\n${rules}`),
    ...(people.length > 0 && { roster: write('roster.csv', [head, ...people].join('\n')) }),
  });
  return (
    archive && Object.fromEntries(Object.entries(unzipSync(archive)).map(([path, data]) => [path, strFromU8(data)]))
  );
}

const twins = {
  'Jo_Ann Lee_7_assignsubmission_file/election.ts': solution(1),
  'Jo_Ann Lee_8_assignsubmission_file/election.ts': solution(2),
};

test.for([[[person(8, 'Jo_Ann Lee'), person(7, 'Jo_Ann Lee')]], [[]]])(
  'students of equal names get their own pages, with the roster %j',
  async ([people = []]) => {
    expect(await readPages(twins, people)).toEqual({
      'Jo-Ann-Lee_7_assignsubmission_file_/feedback.html': expect.stringContaining('Mark: 10 of 100'),
      'Jo-Ann-Lee_8_assignsubmission_file_/feedback.html': expect.stringContaining('Mark: 20 of 100'),
    });
  },
);

test('a blank and a stranger get no page, and a page says that the learning system’s grade can differ', async () => {
  const files = {
    'Ada_1_assignsubmission_file/election.ts': solution(1),
    'Ben_2_assignsubmission_file/election.test.ts': '',
    'Cy_3_assignsubmission_file/election.ts': solution(1),
  };
  expect(await readPages(files, [person(1, 'Ada', '', '70'), person(2, 'Ben')])).toEqual({
    'Ada_1_assignsubmission_file_/feedback.html': expect.stringMatching(/Mark: 10 of 100.*learning system can differ/s),
  });
});

test('the page of a group has its number, and nothing about a member', async () => {
  const rules = `deadline: 2026-12-01
timezone: UTC
extensions: { Ada Roe: 2026-12-24 }
overrides:
  - { student: Ada Roe, stage: 3, points: 77, reason: hospital, ${forSolution(1)} }
  - { student: Ben Poe, mark: 66, reason: hospital, ${forSolution(1)} }`;
  const members = [person(1, 'Ada Roe', 'Red'), person(2, 'Ben Poe', 'Red')];
  const pages = await readPages({ 'Red_31_assignsubmission_file/election.ts': solution(1) }, members, rules);
  expect(Object.keys(pages ?? {})).toEqual(['Red_31_assignsubmission_file_/feedback.html']);

  const text = Object.values(pages ?? {})[0]
    ?.split('</style>')
    .at(-1);
  expect(text).toContain('10 of 100');
  expect(text).not.toMatch(/Roe|Poe|hospital|77|66|12-24|Mark:/);
});

test.for([
  ['stages: 3\nscale: 20', /Mark: 2 of 20.*can differ/s, undefined],
  [`stages: 3\noverrides: { student: Ben, mark: 66, reason: oral, ${forSolution(1)} }`, /^(?!.*Mark:)/s, 'Ada; Ben'],
] as const)(
  'with %j, a group’s page has the calculation, or the report names the members',
  async ([rules, page, names]) => {
    const { write, run } = createSmallClass();
    write('class/Red_31_assignsubmission_file/election.ts', solution(1));
    const roster = write('roster.csv', [head, person(1, 'Ada', 'Red'), person(2, 'Ben', 'Red')].join('\n'));
    const { feedback = new Uint8Array(), text } = await run({ course: write('course.yaml', rules), roster });
    expect(Object.values(unzipSync(feedback)).map((data) => strFromU8(data))).toEqual([expect.stringMatching(page)]);
    expect(/has the calculation for: (.*?)\./.exec(text)?.[1]).toBe(names);
  },
);

test('there is no archive for Canvas, or if the roster gets no gradebook', async () => {
  expect(await readPages({ 'leejo_7_5_election.ts': solution(1) }, [])).toBeUndefined();
  const misspelled = 'overrides: { student: Joe, mark: 1, reason: oral }';
  expect(await readPages(twins, [person(7, 'Jo_Ann Lee')], misspelled)).toBeUndefined();
});
