/** Checks the gradebooks of generated classes against their true grades. No student code runs. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { stringify } from 'csv-stringify/sync';
import * as fc from 'fast-check';
import { markFolder } from '../mark-folder.ts';
import { rosterOf, rulesOf, submissionsOf } from './files.ts';
import { type Class, classes, stagesOf, studentsOf, trueGrade } from './model.ts';

/** Throws an error with the smallest class that breaks a rule. */
export const checkClasses = (numRuns: number, seed: number): Promise<void> =>
  fc.assert(fc.asyncProperty(classes, checkClass), { numRuns, seed });

async function checkClass(given: Class): Promise<void> {
  fc.pre(studentsOf(given).some(({ channel }) => channel !== 'none'));
  const root = mkdtempSync(join(tmpdir(), 'weekend-generated-'));
  try {
    const options = { roster: join(root, 'roster.csv'), ...(given.hasRules && { course: join(root, 'rules.yaml') }) };
    const run = async (each: Class, out: string, roster: string[][], isRepeated = false) => {
      const folder = mkdtempSync(join(root, 'class-'));
      const files = { ...submissionsOf(each), '../roster.csv': stringify(roster), '../rules.yaml': rulesOf(each) };
      for (const [path, data] of Object.entries(files)) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), data);
      }
      const { lines } = await markFolder(folder, { ...(isRepeated ? {} : options), out: join(root, out) });
      const file = join(root, out, 'gradebook.csv');
      return { lines, table: existsSync(file) ? parse(readFileSync(file), { bom: true }) : undefined };
    };
    const first = await run(given, 'out', rosterOf(given));
    checkGradebook(given, first);
    // The teacher uploads the gradebook, adds a comment, exports it, and runs the command without options.
    const uploaded = first.table?.map((row, i) =>
      given.system.startsWith('moodle') && i > 0 ? row.with(-1, `${row.at(-1)} Appeal heard.`.trim()) : row,
    );
    const second = await run(given, 'out', uploaded ?? rosterOf(given), true);
    assert.deepEqual(second.table, uploaded, 'a second run changes the gradebook');
    assert.doesNotMatch(second.lines.join('\n'), /gradebook (gets|changes)|in the last run, now/);
    const larger = { ...given, students: [...given.students, given.classmate] };
    checkGradebook(larger, await run(larger, 'larger', rosterOf(larger)));
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

/** The true grade of a student does not depend on a classmate, so this check also covers the class with one more student. */
function checkGradebook(given: Class, { lines, table }: { lines: string[]; table: string[][] | undefined }): void {
  const stages = stagesOf(given);
  if (!stages) {
    assert.equal(table, undefined, 'unclear stages give a gradebook');
    assert.match(lines.join('\n'), /No gradebook.*--stage election/);
    return;
  }
  assert.ok(table, `no gradebook: ${lines}`);
  const column = table[0]?.findIndex((name) => /^(Grade$|Raft Weekend)/.test(name)) ?? -1;
  const students = studentsOf(given);
  for (const [i, student] of students.entries()) {
    const row: string[] = table.at(i - students.length) ?? [];
    const grade = trueGrade(given, student, stages);
    const isOverridden = given.hasRules && student.override !== undefined;
    const keepsCell = grade === undefined || (student.handGrade !== '' && !isOverridden);
    const context = `student ${student.id}: expected ${grade}, found "${row[column]}"\n${lines.join('\n')}`;
    if (keepsCell) assert.equal(row[column], student.handGrade, context);
    else assert.ok(row[column] !== '' && Math.abs(Number(row[column]) - grade) < 0.011, context);
    if (given.system.startsWith('moodle')) assert.ok(row.at(-1)?.startsWith(student.comment), 'the comment is lost');
    const isListed = lines.some((line) => student.name.split(' ').every((word) => line.includes(word)));
    assert.ok(isListed || Number(student.handGrade) === grade, `not listed: ${context}`);
  }
}
