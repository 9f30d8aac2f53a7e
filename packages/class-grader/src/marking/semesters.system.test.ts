/** Tests generated semesters. `testing/semester-model.ts` calculates each expected mark without the grader. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { listFilesBelow } from '@weekend/grading/list-folder';
import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  afterAnswers,
  afterUpload,
  afterWeek,
  expectedMark,
  type Facts,
  filesOf,
  firstFacts,
  formatCourse,
  formatRoster,
  loginOf,
  mayWrite,
  prefixOf,
  type Student,
  semesters,
  type Week,
} from '../../testing/semester-model.ts';
import { createSmallClass } from '../../testing/small-class.ts';
import type { ClassReport, CountedReport } from '../report/document.ts';
import type { MarkingOptions } from './plan.ts';

type Folder = ReturnType<typeof createSmallClass>;

/** Writes the download, the roster and the course. */
function prepare({ write, result }: Folder, facts: Facts): MarkingOptions {
  rmSync(result('../class'), { recursive: true, force: true });
  for (const student of facts.students)
    for (const [file, text] of Object.entries(filesOf(student.work)))
      write(`class/${prefixOf(facts, student)}${file}`, text);
  return {
    roster: write('roster.csv', formatRoster(facts)),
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

/** Pastes the offered block at the end of a copy of the course, and expects a grade for each student who had none. */
async function answer(folder: Folder, facts: Facts, { offers = [] }: CountedReport): Promise<void> {
  const pasted = offers.flatMap(({ lines }) => lines).map((line) => line.replace('NUMBER', '5'));
  const course = folder.write('answered.yaml', [formatCourse(facts), ...pasted].join('\n'));
  const out = folder.result('../answers');
  const { report } = await folder.run({ ...prepare(folder, facts), course, out, newCalculation: true });

  expectMarks(report, afterAnswers(facts, 5));
  expect(report.students.flatMap(({ questions = [] }) => questions)).toEqual([]);
}

function optionsOf(flag: Week['flag'], { students }: Facts): MarkingOptions {
  return { replaceGrades: flag === 'all', replaceGrade: students.filter((_, i) => i === flag).map(loginOf) };
}

/** Returns the grades of the gradebook by the students' names. */
function readUpload({ out = '' }: MarkingOptions): Map<string, number> {
  const rows = parse(readFileSync(join(out, 'gradebook.csv')), { bom: true, from: 2 });
  return new Map(rows.map(([, name = '', , grade]) => [name, Number(Number(grade).toFixed(2))]));
}

/** Expects that each mark that differs from the roster is either written or listed. Returns what happened to each such grade. */
function expectUpload(report: ClassReport, upload: Map<string, number>, facts: Facts, flag: Week['flag']): string[] {
  return facts.students.flatMap((student) => {
    const { name, cell } = student;
    const mark = report.students.find((row) => row.name === name)?.mark?.value;
    const differs = mark !== undefined && mark.toFixed(2) !== cell;
    const isWritten = differs && mayWrite(student, flag);
    expect(upload.get(name), name).toBe(isWritten ? mark : undefined);

    const listed = report.warnings?.filter((line) => line.endsWith(`--replace-grade ${loginOf(student)}`));
    const values = `keeps ${cell === 'EX' ? cell : Number(cell)} from the roster. The calculated grade is ${mark}.`;
    expect(listed, name).toEqual(differs && !isWritten ? [expect.stringContaining(values)] : []);
    return differs && cell !== '' ? classifyGrade(student, flag) : [];
  });
}

function classifyGrade(student: Student, flag: Week['flag']): string {
  if (mayWrite(student, flag)) return flag === 'all' ? 'replaced with all' : 'replaced alone';
  if (flag === 'all') return 'text spared';
  return student.cell === student.firstUpload ? 'upload kept' : 'entry kept';
}

const calculationOf = ({ system, rules }: Facts): string =>
  JSON.stringify(system === 'moodle' ? { ...rules, percentPerDay: 0 } : rules);

describe('each mark follows from the facts of its week, a grade changes only with a flag, and the offered lines end each blank', () => {
  const seen: string[] = [];
  const property = fc.asyncProperty(semesters, async (semester) => {
    const folder = createSmallClass();
    const confirmed = new Map<number, string>();
    let facts = firstFacts(semester);
    for (const week of semester.weeks) {
      facts = afterWeek(facts, week);
      const options = { ...prepare(folder, facts), ...optionsOf(week.flag, facts) };
      const calculation = calculationOf(facts);
      const earlier = confirmed.get(facts.folder);
      if (week.hasLook && earlier) {
        await expectRefusal(folder, { ...options, stage: ['1'], newCalculation: true }, /no marks.*--out/);
        seen.push('look');
      }
      const needsConfirmation = earlier !== undefined && earlier !== calculation;
      if (needsConfirmation) {
        await expectRefusal(folder, options, /--new-calculation.*--out/);
        seen.push('refusal');
      }

      const { report, counted } = await folder.run({ ...options, newCalculation: needsConfirmation });
      confirmed.set(facts.folder, calculation);
      expectMarks(report, facts);
      const upload = readUpload(options);
      seen.push(...expectUpload(report, upload, facts, week.flag));

      const questions = report.students.flatMap(({ questions = [] }) => questions);
      if (questions.length > 0) await answer(folder, facts, counted);
      seen.push(...questions.map((text) => (text.startsWith('The override') ? 'outdated' : 'no time')));
      seen.push(...report.students.filter(({ mark }) => mark?.daysLate).map(() => 'late'));
      facts = afterUpload(facts, upload);
    }
  });

  // One test of all 40 semesters would reach its time limit on a busy computer.
  test.for([0, 10, 20, 30])('in ten semesters from number %i on', async (first) => {
    await fc.assert(property, { seed: 1, path: `${first}`, numRuns: 10 });
  });

  test('these semesters have each kind of event eight times', () => {
    const counts = Object.entries(Object.groupBy(seen, String)).map(([kind, all = []]) => [kind, all.length] as const);
    expect(counts).toHaveLength(10);
    expect(counts.filter(([, count]) => count < 8)).toEqual([]);
  });
});
