/** Formats the results as tables. */
import { styleText } from 'node:util';
import type { FailureReport } from '@weekend/grading';
import type { ThreadOutcome } from '@weekend/grading/grading-thread';
import { alignColumns } from '@weekend/system/terminal/text';
import type { GeneratedMutantsReport } from './generated-mutants.ts';
import { isFound } from './job.ts';
import { findKillingFailure, formatReason, type KnownSolutions, type MutantRun } from './known-solutions.ts';

export interface MilestoneRow {
  milestone: string;
  /** The number of mutants that this milestone must find, and how many it finds. */
  claimed: number;
  killed: number;
  /** The number of mutants that scenarios, random runs and the explorer found. */
  byScenario: number;
  bySeeds: number;
  byEveryOrder: number;
  /** The median time to find a mutant. */
  medianMs: number;
  /** The median number of states for mutants that the explorer found. */
  medianStates?: number;
  /** With `--whole`: how many of the mutants of all milestones fail this one, and how many fail only this one. */
  finds?: number;
  findsAlone?: number;
}

export function rowsOf({ mutants }: KnownSolutions, milestones: readonly string[], whole: boolean): MilestoneRow[] {
  return milestones.map((milestone) => {
    const claimed = mutants.filter((mutant) => mutant.milestone === milestone);
    const deaths = claimed.flatMap((mutant) => findKillingFailure(mutant) ?? []);
    const reports = deaths.map(({ outcome }) => reportOf(outcome));
    const bySeeds = reports.filter(({ seed }) => seed !== undefined).length;
    const states = reports.flatMap(({ states }) => states ?? []);
    const found = mutants.filter((mutant) => diesIn(mutant).includes(milestone));
    return {
      milestone,
      claimed: claimed.length,
      killed: deaths.length,
      byScenario: deaths.length - bySeeds - states.length,
      bySeeds,
      byEveryOrder: states.length,
      medianMs: median(deaths.map(({ ms }) => ms)),
      ...(states.length > 0 && { medianStates: median(states) }),
      ...(whole && { finds: found.length, findsAlone: found.filter((mutant) => diesIn(mutant).length === 1).length }),
    };
  });
}

export function formatKnownSolutions(result: KnownSolutions, rows: readonly MilestoneRow[], ms: number): string {
  const { mutants, accused, variants } = result;
  const dead = mutants.filter((mutant) => findKillingFailure(mutant));
  const head = `${result.stage}: ${dead.length} of ${mutants.length} mutants die, ${accused.length === 0 ? 'none' : accused.length} of ${variants} right ones fail (${(ms / 1000).toFixed(1)} s)`;
  const alive = mutants.filter((mutant) => !findKillingFailure(mutant));
  const wrong = [
    ...alive.map(({ name, milestone, verdicts }) => {
      const [verdict] = verdicts.filter((each) => each.milestone === milestone);
      return `mutants/${name} does not die in ${milestone}: ${verdict ? formatReason(verdict.outcome) : 'no such milestone'}`;
    }),
    ...accused.map(({ name, milestone, why }) => `${name} is right and fails ${milestone}: ${why}`),
    ...rows
      .filter(({ killed }) => killed === 0)
      .map(({ milestone }) => `${milestone} finds no mutant: add one to mutants/${milestone}`),
  ];
  const stopped = result.stoppedSearches.map(
    ({ milestone, states, runs }) =>
      `  ${milestone}: a search stopped at its budget of ${states} states, and ${runs} random runs followed`,
  );
  return [head, ...table(rows), ...new Set(stopped), ...wrong.map((line) => `  ${bad(line)}`)].join('\n');
}

/** Formats the table. It is at most 80 columns wide, including the columns of `--whole`. */
function table(rows: readonly MilestoneRow[]): string[] {
  const isWhole = rows.some(({ finds }) => finds !== undefined);
  const head = [
    'milestone',
    'dead',
    'scenes',
    'seeds',
    'orders',
    'states',
    'ms',
    ...(isWhole ? ['finds', 'alone'] : []),
  ];
  const lines = rows.map((row) => [
    row.milestone,
    `${row.killed}/${row.claimed}`,
    orNone(row.byScenario),
    orNone(row.bySeeds),
    orNone(row.byEveryOrder),
    orNone(row.medianStates ?? 0),
    row.medianMs.toFixed(0),
    ...(isWhole ? [orNone(row.finds ?? 0), orNone(row.findsAlone ?? 0)] : []),
  ]);
  return alignColumns([head, ...lines], { hasNumbers: true }).map((line) => `  ${line}`);
}

const orNone = (count: number): string => (count === 0 ? '·' : String(count));

export function formatGenerated(
  { stage, mutants, killed, explained, unexplained, stale }: GeneratedMutantsReport,
  ms: number,
): string {
  const head = `${stage}: ${killed} of ${mutants} machine-made mutants die, ${explained} more are explained (${(ms / 1000).toFixed(1)} s)`;
  return [
    head,
    ...unexplained.map(({ id, place }) => `  ${bad('survives')} ${id}\n    ${place}`),
    ...stale.map((id) => `  ${bad('is explained, and is no survivor')} ${id}`),
  ].join('\n');
}

const bad = (text: string): string => styleText('red', text);

const diesIn = ({ verdicts }: MutantRun): string[] =>
  verdicts.filter(({ outcome }) => isFound(outcome)).map(({ milestone }) => milestone);

function reportOf(outcome: ThreadOutcome): Partial<FailureReport> {
  if (outcome.kind === 'broken') return outcome.broken;
  return outcome.kind === 'threw' ? outcome : {};
}

/** Returns the median, or 0 for an empty array. */
function median(numbers: number[]): number {
  const sorted = numbers.toSorted((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? 0;
}
