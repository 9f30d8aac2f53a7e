/**
 * Keeps the table `points.txt` beside each reference solution: the points of all mutants and variants. A change to a suite that
 * changes a grade also changes a line there, so a review sees it.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defaultRandomOptions } from '@weekend/grading';
import { findMutants } from '@weekend/grading/mutants';
import { isStepNote } from '@weekend/grading/texts';
import type { Stage } from '@weekend/workshop/stages';
import { isFound, type Verdict } from './job.ts';
import type { Pool } from './pool.ts';
import { solutionFolder, urlOf, variantNames } from './solution-files.ts';

const heading =
  '# Written by `npm run mutants -- STAGE --points`. Each line: file, points, failed milestones, unwritten ones, notes.';

const tableOf = (stage: Stage): string => join(solutionFolder(stage), 'points.txt');

/** Returns the files that need a line, as paths from the stage's folder without `.ts`. */
export const gradedFiles = (stage: Stage): string[] => [
  ...findMutants(solutionFolder(stage)).map(({ milestone, name }) => `mutants/${milestone}/${name}`),
  ...variantNames(stage).map((name) => `variants/${name}`),
];

/** Returns the lines of the table by their files. */
export function readPoints(stage: Stage): Map<string, string> {
  const lines = existsSync(tableOf(stage)) ? readFileSync(tableOf(stage), 'utf8').trim().split(/\r?\n/).slice(1) : [];
  return new Map(lines.map((line) => [line.slice(0, line.indexOf(' ')), line]));
}

/** One line of a table. */
export interface PointsRow {
  file: string;
  points: number;
  failed: string[];
  /** The milestones that the file has not begun, such as the side steps of a main-path file. */
  unwritten: string[];
}

export function parseLine(line: string): PointsRow {
  const [file = '', points, ...words] = line.split(' ');
  const unwritten = words.flatMap((word) => /^unwritten:(.+)/.exec(word)?.[1] ?? []);
  return { file, points: Number(points), failed: words.filter((word) => !word.includes(':')), unwritten };
}

/** Grades one of `gradedFiles` with the whole suite, and returns its line. */
export async function gradeLine(stage: Stage, pool: Pool, file: string): Promise<string> {
  const path = join(solutionFolder(stage), `${file}.ts`);
  const verdicts = await pool.run({
    stage: stage.name,
    submission: urlOf(path),
    milestones: stage.milestones.map(({ id }) => id),
    // The table needs no short traces.
    randomOptions: { ...defaultRandomOptions, maxReportTurns: 0 },
    neverReturnsIn: findMutants(solutionFolder(stage)).find((each) => each.file === path && each.neverReturns)
      ?.milestone,
  });
  return formatLine(stage, file, verdicts);
}

/** Grades the files, writes the table, and returns the lines that changed. */
export async function writePoints(stage: Stage, pool: Pool, onlyNew: boolean): Promise<string[]> {
  const before = readPoints(stage);
  const files = gradedFiles(stage);
  const table = new Map(before);
  const write = (): void =>
    writeFileSync(tableOf(stage), `${[heading, ...files.flatMap((file) => table.get(file) ?? [])].join('\n')}\n`);
  // Writes after each grade, so that `--new` can continue an interrupted run.
  const update = async (file: string): Promise<void> => {
    const line = onlyNew && table.get(file);
    table.set(file, line ? recalculate(line, stage.points) : await gradeLine(stage, pool, file));
    write();
  };
  await Promise.all(files.map(update));
  const known = new Set(before.values());
  return files.flatMap((file) => table.get(file) ?? []).filter((line) => !known.has(line));
}

/** Returns the line with the same verdicts, and with the points that its milestones have now. */
function recalculate(line: string, worth: Readonly<Record<string, number>>): string {
  const { file, failed, unwritten } = parseLine(line);
  const missed = [...failed, ...unwritten].reduce((sum, id) => sum + (worth[id] ?? 0), 0);
  const counted = unwritten.filter((id) => worth[id]).map((id) => `unwritten:${id}`);
  return [file, 100 - missed, ...failed, ...counted, ...(line.match(/\bnote:\S+/g) ?? [])].join(' ');
}

function formatLine(stage: Stage, file: string, verdicts: readonly Verdict[]): string {
  const worth = stage.points;
  const passed = verdicts.flatMap(({ milestone, outcome }) =>
    outcome.kind === 'passed' ? [{ milestone, ...outcome }] : [],
  );
  const points = passed.reduce((sum, { milestone }) => sum + (worth[milestone] ?? 0), 0);
  const failed = verdicts.filter(({ outcome }) => isFound(outcome)).map(({ milestone }) => milestone);
  const unwritten = verdicts
    .filter(({ milestone, outcome }) => outcome.kind !== 'passed' && !isFound(outcome) && worth[milestone])
    .map(({ milestone }) => `unwritten:${milestone}`);
  const notes = new Set(
    passed.flatMap(({ notes = [] }) => notes.filter((note) => !isStepNote(note)).map(({ id }) => `note:${id}`)),
  );
  return [file, points, ...failed, ...unwritten, ...notes].join(' ');
}
