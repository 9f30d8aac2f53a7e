/** Plays the teacher of a generated class, and the learning system that stores the uploaded grades. No student code runs. */
import { existsSync, mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { stringify } from 'csv-stringify/sync';
import type { MarkingOptions } from '../../src/marking/plan.ts';
import { markFolder } from '../mark-folder.ts';
import { type Files, rosterOf, rulesOf, submissionsOf, timeOfDownload } from './files.ts';
import { type Class, handGradeOf, type Student, studentsOf } from './model.ts';

export interface Outcome {
  /** The printed lines. */
  lines: string[];
  /** The gradebook, if the run has written one. */
  table: string[][] | undefined;
}

export class Teacher {
  given: Class;
  readonly #root: string;
  #downloads = 0;
  /** The uploaded grades of the first assignment, by the students' ids. */
  readonly #uploaded = new Map<number, string>();

  constructor(root: string, given: Class) {
    this.#root = root;
    this.given = given;
    this.download();
  }

  /** Writes files, and returns the path of the first one. */
  write(files: Files, time?: Date): string {
    for (const [path, data] of Object.entries(files)) {
      const file = join(this.#root, path);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, data);
      if (time) utimesSync(file, time, time);
    }
    return join(this.#root, Object.keys(files)[0] ?? '');
  }

  remove(path: string): void {
    rmSync(join(this.#root, path), { recursive: true });
  }

  /** Puts a download beside the earlier ones. */
  download(): void {
    const files = Object.entries(submissionsOf(this.given, this.#downloads));
    this.write(
      Object.fromEntries(files.map(([path, data]) => [`class/${path}`, data])),
      timeOfDownload(this.#downloads++),
    );
  }

  /** Returns the roster as the learning system exports it, with rounded grades. */
  export(given: Class = this.given): string[][] {
    return rosterOf(given, (student: Student) => {
      const grade = this.#uploaded.get(student.id) ?? handGradeOf(given, student);
      return /^\d/.test(grade) ? Number(grade).toFixed(given.decimals) : grade;
    });
  }

  /** Returns the options that name the rules, the roster and the column. */
  options(roster: string[][] = this.export()): MarkingOptions {
    return {
      roster: this.write({ 'roster.csv': stringify(roster) }),
      ...(this.given.hasRules && { course: this.write({ 'rules.yaml': rulesOf(this.given) }) }),
      ...(this.given.hasSecondAssignment && { column: 'Raft Weekend' }),
    };
  }

  async grade(options: MarkingOptions): Promise<Outcome> {
    const { lines } = await markFolder(join(this.#root, 'class'), options);
    const file = join(this.#root, 'class-graded', 'gradebook.csv');
    return { lines, table: existsSync(file) ? parse(readFileSync(file), { bom: true }) : undefined };
  }

  upload({ table = [] }: Outcome): void {
    for (const student of studentsOf(this.given)) this.#uploaded.set(student.id, cellOf(this.given, table, student));
  }
}

export const rowOf = ({ students }: Class, table: string[][], { id }: Student): string[] =>
  table.at(id - 1 - students.length) ?? [];

export function cellOf(given: Class, table: string[][], student: Student, title = 'Raft Weekend'): string {
  const column = table[0]?.findIndex((name) => [title, 'Grade'].includes(name.replace(/ [([].*/, ''))) ?? -1;
  return rowOf(given, table, student)[column] ?? 'no such column';
}
