/** Tests with generated semesters that no classmate and no earlier run changes a mark in a gradebook. */
import { rmSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createSmallClass } from '../../testing/small-class.ts';

const names = ['Ada', 'Ben', 'Cy'];
const exportNames = { 1: 'concurrency', 3: 'election', 9: 'gossip' };

const handIn = fc.record({
  stages: fc.subarray([1, 3, 9] as const, { minLength: 1 }),
  passes: fc.integer({ min: 1, max: 3 }),
  isFlaky: fc.boolean(),
});

const rules = fc.record({
  stages: fc.constantFrom('stages: [1, 3]', 'stages: 1', ''),
  milestones: fc.constantFrom('milestones: all', ''),
  late: fc.constantFrom('late: { percent-per-day: 10 }', ''),
  override: fc.constantFrom('', 'stage: 1, points: 9', 'days-late: 0'),
});

const flags = fc
  .tuple(
    fc.constantFrom<{ stage?: string[]; course?: true }>(
      {},
      { stage: ['1'] },
      { stage: ['1', '3'] },
      { course: true },
      { course: true, stage: ['1', '3'] },
    ),
    fc.constantFrom<{ seed?: number }>({}, { seed: 7 }),
  )
  .map(([counted, seed]) => ({ ...counted, ...seed }));

/** Before each run, a student can hand in again, and the teacher can edit the course or change the flags. */
const week = fc.record({
  download: fc.option(fc.record({ who: fc.nat(names.length - 1), handIn }), { freq: 2 }),
  rules: fc.option(rules, { freq: 2 }),
  flags: fc.option(flags, { freq: 4 }),
  newCalculation: fc.constantFrom(true, true, false),
});

const semesters = fc.record({
  handIns: fc.array(handIn, { minLength: names.length, maxLength: names.length }),
  rules,
  flags,
  weeks: fc.array(week, { minLength: 3, maxLength: 5 }),
});

type Generated<T> = T extends fc.Arbitrary<infer Value> ? Value : never;
type Student = Generated<typeof handIn> & { name: string; day: number };
type Teaching = Pick<Generated<typeof semesters>, 'rules' | 'flags'>;

/** Writes Moodle's download and worksheet, and the course. Returns the cells of the gradebook, if there is one. */
async function grade(
  { write, run, result }: ReturnType<typeof createSmallClass>,
  students: readonly Student[],
  { rules: { override, ...others }, flags }: Teaching,
  newCalculation = false,
): Promise<Map<string, string | undefined> | undefined> {
  rmSync(result('../class'), { recursive: true, force: true });
  const rows = students.map(({ name, day, stages, passes, isFlaky }) => {
    const id = names.indexOf(name) + 1;
    for (const stage of stages.map((number) => exportNames[number]))
      write(
        `class/${name}_${id}_assignsubmission_file/${stage}.ts`,
        `export const ${stage} = { passes: ${passes}, day: ${day}${isFlaky ? ', flaky: true' : ''} };`,
      );
    return `Participant ${id},${name},,100,${day} December 2026 10:00`;
  });
  const head = 'Identifier,Full name,Grade,Maximum grade,Last modified (submission)';
  const roster = write('roster.csv', [head, ...rows].join('\n'));
  const hasOverride = override !== '' && students.some(({ name }) => name === 'Ada');
  const overrides = hasOverride ? `overrides: { student: Ada, ${override}, reason: oral }` : '';
  const text = ['deadline: 2026-12-01', 'timezone: UTC', ...Object.values(others), overrides].join('\n');

  const course = flags.course && write('rules.yaml', text);
  const { grades, report } = await run({ ...flags, course, roster, newCalculation });
  const marked = report.students.filter(({ mark }) => mark?.value !== undefined);
  return grades && new Map(marked.map(({ student }, i) => [student, grades[i]]));
}

test('each mark in a gradebook equals that of the student alone, with the same flags, in a new results folder', async () => {
  let compared = 0;
  const property = fc.asyncProperty(semesters, async (semester) => {
    const folder = createSmallClass();
    let students = semester.handIns.map((each, i): Student => ({ ...each, name: names[i] as string, day: 1 }));
    let teaching: Teaching = semester;
    for (const [i, { download, rules, flags, newCalculation }] of semester.weeks.entries()) {
      students = students.map((each, who) =>
        who === download?.who ? { ...each, ...download.handIn, day: i + 2 } : each,
      );
      teaching = { rules: rules ?? teaching.rules, flags: flags ?? teaching.flags };
      const gradebook = await grade(folder, students, teaching, newCalculation);
      for (const student of students.filter(({ name }) => gradebook?.has(name))) {
        const alone = await grade(createSmallClass(), [student], teaching);
        expect(gradebook?.get(student.name), `week ${i}, ${student.name}`).toBe(alone?.get(student.name));
        compared++;
      }
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 12 });
  expect(compared).toBeGreaterThan(40);
});
