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
  /** The roster with the grades that the learning system had before this run. */
  exported: string[][];
}

export class Teacher {
  given: Class;
  readonly #root: string;
  #downloads = 0;
  /** The uploaded grades of the first assignment, by the students' ids. */
  readonly #uploaded = new Map<number, string>();

  /** The fingerprints that the teacher has copied into overrides, by the student's number and the reason. */
  readonly #copied = new Map<string, string>();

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

  /** Returns the roster as the learning system exports it. Only Moodle rounds the grades. */
  export(): string[][] {
    const { given } = this;
    const decimals = given.system.startsWith('moodle') ? given.decimals : 2;
    return rosterOf(given, (student: Student) => {
      const grade = this.#uploaded.get(student.id) ?? handGradeOf(given, student);
      return /^\d/.test(grade) ? Number(grade).toFixed(decimals) : grade;
    });
  }

  /** Returns the options that name the rules or the stages, the roster and the column. */
  options(roster: string[][] = this.export()): MarkingOptions {
    return {
      roster: this.write({ 'roster.csv': stringify(roster) }),
      ...(this.given.hasRules ? { course: join(this.#root, 'rules.yaml') } : { stage: [...this.given.stages] }),
      ...(this.given.hasSecondAssignment && { column: 'Raft Weekend' }),
    };
  }

  async grade(options: MarkingOptions): Promise<Outcome> {
    await this.#writeRules();
    const { lines } = await markFolder(join(this.#root, 'class'), options);
    const file = join(this.#root, 'class-graded', 'gradebook.csv');
    const table = existsSync(file) ? parse(readFileSync(file), { bom: true }) : undefined;
    return { lines, table, exported: this.export() };
  }

  /** A new override gets the fingerprint that a run into another folder shows. */
  async #writeRules(): Promise<void> {
    const needed: string[] = [];
    rulesOf(this.given, (number, reason) => String(needed.push(`${number} ${reason}`)));
    const missing = this.given.hasRules ? needed.filter((key) => !this.#copied.has(key)) : [];
    if (missing.length > 0) {
      const roster = this.write({ 'look.csv': stringify(this.export()) });
      const options = { roster, stage: ['election'], out: join(this.#root, 'look') };
      const { students } = (await markFolder(join(this.#root, 'class'), options)).report;
      for (const key of missing)
        this.#copied.set(
          key,
          students.find(({ logins }) => logins?.includes(key.split(' ')[0] ?? ''))?.fingerprint ?? 'none',
        );
    }
    this.write({
      'rules.yaml': rulesOf(this.given, (number, reason) => this.#copied.get(`${number} ${reason}`) ?? ''),
    });
  }

  /** Each row of the gradebook replaces a grade, also with an empty cell. */
  upload({ table = [] }: Outcome): void {
    for (const student of studentsOf(this.given))
      if (rowOf(table, student)) this.#uploaded.set(student.id, cellOf(table, student) ?? '');
  }
}

const rowOf = (table: string[][], { number }: Student): string[] | undefined =>
  table.find((row) => row.includes(number));

/** Returns `undefined` if the table has no row for the student. */
export function cellOf(table: string[][], student: Student, title = 'Raft Weekend'): string | undefined {
  const column = table[0]?.findIndex((name) => [title, 'Grade'].includes(name.replace(/ [([].*/, ''))) ?? -1;
  const row = rowOf(table, student);
  return row && (row[column] ?? 'no such column');
}
