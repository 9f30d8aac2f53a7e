/** Creates a class of a few files in a temporary folder, for tests that grade it without a sandbox. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { parse } from 'csv-parse/sync';
import type { MarkingOptions } from '../src/marking/plan.ts';
import type { ClassReport, CountedReport } from '../src/report/document.ts';
import { markFolder } from './mark-folder.ts';

interface SmallClass {
  /** Writes a file and returns its path. The submissions are in the folder `class`. */
  write(path: string, data: string | Buffer): string;
  /** Returns the path of a file in the results folder. */
  result(name: string): string;
  /**
   * By default, names the last roster and the last course again, as a teacher does to get a gradebook. `grades`: the gradebook's last column, or Moodle's. `grade`:
   * that of the last student, which is empty if the gradebook has no student.
   */
  run(
    options?: MarkingOptions,
    lastRoster?: 'named' | 'remembered',
  ): Promise<{
    report: ClassReport;
    counted: CountedReport;
    feedback: Uint8Array | undefined;
    text: string;
    grades?: string[];
    grade: string | undefined;
  }>;
}

/** `stage`: the value of `--stage` in each run that names neither a course nor stages. */
export function createSmallClass(stage?: string[]): SmallClass {
  const root = temporaryFolder();
  const result = (name: string): string => join(root, 'class-graded', name);
  let roster: string | undefined;
  let course: string | undefined;
  return {
    result,
    write(path, data) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), data);
      return join(root, path);
    },
    async run(options = {}, lastRoster = 'named') {
      roster = options.roster ?? (lastRoster === 'named' ? roster : undefined);
      if ('course' in options) course = options.course;
      const { report, counted, feedback, lines } = await markFolder(join(root, 'class'), {
        ...(course ? { course } : stage && { stage }),
        ...options,
        ...(roster && { roster }),
      });
      const file = result('gradebook.csv');
      const [head, ...rows] = existsSync(file) ? parse(readFileSync(file), { bom: true }) : [];
      const grades =
        head &&
        rows.filter(([name]) => name?.trim() !== 'Points Possible').map((row) => row.at(head.indexOf('Grade')) ?? '');
      return {
        report,
        counted,
        feedback,
        text: lines.join('\n'),
        ...(grades && { grades }),
        grade: grades && (grades.at(-1) ?? ''),
      };
    },
  };
}

/** Returns `for` with the fingerprint of these code files. It repeats the calculation, because teachers' courses store its results. */
export function forFiles(files: Record<string, string>): string {
  const hash = (text: string): string => createHash('sha256').update(text).digest('hex');
  const parts = Object.entries(files).map(([name, text]) => `${name}\0${Buffer.byteLength(text)}\0${hash(text)}`);
  return `for: ${hash(parts.sort().join('\0')).slice(0, 6)}`;
}

/** Returns `for` with the fingerprint of an `election.ts` from `solution`. */
export const forSolution = (passes: number): string => forFiles({ 'election.ts': solution(passes) });

/** Returns a file that passes the first milestones of a stage. Each of the first two of `election` has 10 points. */
export const solution = (passes: number, name = 'election'): string => `export const ${name} = { passes: ${passes} };`;
