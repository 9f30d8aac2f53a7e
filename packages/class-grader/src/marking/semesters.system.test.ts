/** Tests generated semesters in Moodle. `testing/semester-model.ts` calculates each expected mark without the grader. */
// @module-tag release
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { listFilesBelow } from '@weekend/grading/list-folder';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  afterAnswers,
  afterWeek,
  expectedMark,
  type Facts,
  filesOf,
  firstFacts,
  formatCourse,
  formatWorksheet,
  semesters,
  type Week,
} from '../../testing/semester-model.ts';
import { createSmallClass } from '../../testing/small-class.ts';
import type { ClassReport, CountedReport } from '../report/document.ts';
import type { MarkingOptions } from './plan.ts';

type Folder = ReturnType<typeof createSmallClass>;

/** Writes Moodle's download and worksheet, and the course. */
function prepare({ write, result }: Folder, facts: Facts): MarkingOptions {
  rmSync(result('../class'), { recursive: true, force: true });
  for (const [i, { name, work }] of facts.students.entries())
    for (const [file, text] of Object.entries(filesOf(work)))
      write(`class/${name}_${i + 1}_assignsubmission_file/${file}`, text);
  return {
    roster: write('roster.csv', formatWorksheet(facts)),
    course: write('rules.yaml', formatCourse(facts)),
    seed: facts.rules.seed,
    out: result(`../results-${facts.folder}`),
  };
}

function expectMarks({ students }: ClassReport, facts: Facts): void {
  for (const student of facts.students) {
    const row = students.find(({ name }) => name === student.name);
    const expected = expectedMark(facts, student);
    // The grader also rounds before the deduction.
    const isEqual = expected !== undefined && Math.abs(expected - (row?.mark?.value ?? Number.NaN)) < 0.011;
    expect(row?.mark?.value, student.name).toBe(isEqual ? row?.mark?.value : expected);
  }
}

/** Expects a refusal that leaves each file of the results folder as it is. */
async function expectRefusal({ run }: Folder, options: MarkingOptions, remedy: RegExp): Promise<void> {
  const { out = '' } = options;
  const read = (): string[] => listFilesBelow(out, []).map((path) => path + readFileSync(join(out, path), 'utf8'));
  const before = read();
  await expect(run(options)).rejects.toThrow(remedy);
  expect(read()).toEqual(before);
}

/** Pastes the offered lines as they are into a copy of the course, and expects a grade for each student who had none. */
async function answer(
  folder: Folder,
  facts: Facts,
  { offers = [] }: CountedReport,
  choice: Week['answer'],
): Promise<void> {
  const [overrides = [], offered = []] = offers.map(({ lines }) => lines.filter((line) => line.startsWith(' ')));
  const extensions = choice === 'excuse' ? offered : [];
  const isExcused = (line: string): boolean =>
    line.includes('submitted:') && extensions.some((each) => line.includes(`student: ${each.trim().split(':')[0]},`));
  const pasted = ['overrides:', ...overrides.filter((line) => !isExcused(line)), 'extensions:', ...extensions];
  const options = prepare(folder, facts);
  folder.write('answered/course.private.yaml', pasted.join('\n'));
  const course = folder.write('answered/course.yaml', formatCourse(facts));
  const { report } = await folder.run({ ...options, course, out: folder.result('../answers'), newCalculation: true });

  expectMarks(report, afterAnswers(facts, choice));
  expect(report.students.flatMap(({ questions = [] }) => questions)).toEqual([]);
}

test('each mark follows from the facts of its week, and the offered lines end each blank', async () => {
  const seen = { marks: 0, outdated: 0, unclearTimes: 0, looks: 0, refusals: 0 };
  const property = fc.asyncProperty(semesters, async (semester) => {
    const folder = createSmallClass();
    const confirmed = new Map<number, string>();
    let facts = firstFacts(semester);
    for (const week of semester.weeks) {
      facts = afterWeek(facts, week);
      const options = prepare(folder, facts);
      const calculation = JSON.stringify(facts.rules);
      const earlier = confirmed.get(facts.folder);
      if (week.hasLook && earlier) {
        await expectRefusal(folder, { ...options, stage: ['1'], newCalculation: true }, /no marks.*--out/);
        seen.looks++;
      }
      const needsConfirmation = earlier !== undefined && earlier !== calculation;
      if (needsConfirmation) {
        await expectRefusal(folder, options, /--new-calculation.*--out/);
        seen.refusals++;
      }

      const { report, counted } = await folder.run({ ...options, newCalculation: needsConfirmation });
      confirmed.set(facts.folder, calculation);
      expectMarks(report, facts);
      const uploaded = readFileSync(join(options.out ?? '', 'gradebook.csv'), 'utf8').matchAll(
        /,(\w+),.*,([\d.]+),100,/g,
      );
      const marks = report.students.flatMap(({ name, mark }) =>
        mark?.value === undefined ? [] : [[name, mark.value]],
      );
      expect([...uploaded].map(([, name, grade]) => [name, Number(Number(grade).toFixed(2))]).sort()).toEqual(
        marks.sort(),
      );

      const questions = report.students.flatMap(({ questions = [] }) => questions);
      if (questions.length > 0) await answer(folder, facts, counted, week.answer);
      seen.marks += marks.length;
      seen.outdated += questions.filter((text) => text.startsWith('The override')).length;
      seen.unclearTimes += questions.filter((text) => text.includes('due date')).length;
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 20 });
  expect(Object.entries(seen).filter(([, count]) => count < 8)).toEqual([]);
});
