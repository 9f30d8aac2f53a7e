/** Reads the results of vitest, and formats the last lines of `npm test`. */
import { relative, sep } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { root } from '@weekend/system/paths';
import { passesFilter, type TagFilter } from './tags.ts';

export type Result =
  | { readonly kind: 'passed' }
  | { readonly kind: 'failed'; readonly name: string; readonly reason: string }
  | { readonly kind: 'skipped'; readonly name: string; readonly cause: string };

/** The part of vitest's JSON report that is used here. */
export interface FileReport {
  name: string;
  /** In milliseconds. */
  startTime: number;
  endTime: number;
  status: string;
  message: string;
  assertionResults: { fullName: string; status: string; tags: string[]; failureMessages: string[] | null }[];
}

export interface Duration {
  readonly file: string;
  readonly seconds: number;
}

const maxReasonLines = 20;

/** Returns the result of each test in a file. `causes`: for each missing requirement, its tag and its description. */
export function resultsOfFile(report: FileReport, causes: ReadonlyMap<string, string>, filter: TagFilter): Result[] {
  const file = pathOf(report);
  // Vitest reports the tests that a filter has left out as skipped.
  const selected = report.assertionResults.filter(({ tags }) => passesFilter(file, tags, filter));
  const results = selected.map(({ fullName, status, tags, failureMessages }): Result => {
    const name = `${file}: ${fullName}`;
    if (status === 'passed') return { kind: 'passed' };
    if (status === 'failed') return { kind: 'failed', name, reason: failureMessages?.[0] ?? '' };
    return { kind: 'skipped', name, cause: tags.map((tag) => causes.get(tag)).find(Boolean) ?? `see ${file}` };
  });
  // A file that fails while it loads, or in a hook, can have no failed test.
  const isExplained = report.status !== 'failed' || results.some(({ kind }) => kind === 'failed');
  return isExplained ? results : [...results, { kind: 'failed', name: file, reason: report.message }];
}

const pathOf = ({ name }: FileReport): string => relative(root, name).replaceAll(sep, '/');

/** Returns the files in which at least one test passed. */
export const findTestedFiles = (reports: readonly FileReport[]): string[] =>
  reports.filter(({ assertionResults }) => assertionResults.some((each) => each.status === 'passed')).map(pathOf);

/** Returns the line with which a script reports a check that did not run. `node --run` would not pass on a special exit code. */
export const formatSkipped = (cause: string): string => `Skipped: ${cause}.`;

/** Returns the results of a script that exited with 0. It has passed only if it has skipped nothing. */
export function resultsOfScript(name: string, output: string): Result[] {
  const causes = output.match(/(?<=^Skipped: ).*(?=\.$)/gm);
  return causes?.map((cause) => ({ kind: 'skipped', name, cause })) ?? [{ kind: 'passed' }];
}

export const durationOfFile = ({ name, startTime, endTime }: FileReport): Duration => ({
  file: relative(root, name),
  seconds: (endTime - startTime) / 1000,
});

/** Returns the ten slowest files, one per line. */
export function formatSlowest(durations: readonly Duration[]): string {
  const slowest = durations.toSorted((a, b) => b.seconds - a.seconds).slice(0, 10);
  return [
    'The slowest files:',
    ...slowest.map(({ file, seconds }) => `${seconds.toFixed(0).padStart(6)} s  ${file}`),
  ].join('\n');
}

export function failIfSkipped(result: Result, allowedCauses: readonly string[] = []): Result {
  return result.kind === 'skipped' && !allowedCauses.includes(result.cause)
    ? { kind: 'failed', name: result.name, reason: formatSkipped(result.cause) }
    : result;
}

/** Returns one line per cause of skipped tests, then the failures with the command that repeats them, then the totals. */
export function formatSummary(results: readonly Result[], repeatCommand: string): string {
  const failed = results.filter((result) => result.kind === 'failed');
  const skipped = results.filter((result) => result.kind === 'skipped');
  const passed = results.length - failed.length - skipped.length;
  return [
    ...[...Map.groupBy(skipped, ({ cause }) => cause)].map(([cause, { length }]) => `${length} skipped: ${cause}.`),
    ...failed.map(({ name, reason }) => `\n✘ ${name}\n${formatReason(reason)}`),
    ...(failed.length > 0 ? [`\nTo repeat only what failed:\n${repeatCommand}`] : []),
    `\n${passed} passed, ${failed.length} failed${skipped.length > 0 ? `, ${skipped.length} skipped` : ''}`,
  ].join('\n');
}

function formatReason(reason: string): string {
  return stripVTControlCharacters(reason)
    .split('\n')
    .filter((line) => line.trim() !== '' && !/^ +at .*(node_modules|node:|<anonymous>)/.test(line))
    .slice(0, maxReasonLines)
    .map((line) => `    ${line.slice(0, 200)}`)
    .join('\n');
}
