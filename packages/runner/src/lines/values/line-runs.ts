/** Groups the values of a call into the runs of its statements. */
import type { LineRun, Repetition, ValuePart, ValueRow } from '@weekend/grading/code-lines';
import type { Observation, Scope } from './record-values.ts';

/** One run of a statement. */
export interface StatementRun {
  scope: Scope;
  /** The last line with a value, if the statement has several lines. */
  line: number;
  observations: Observation[];
}

/** Returns the runs in the order in which they ended. */
export function groupByStatement(log: readonly Observation[]): StatementRun[] {
  const runs = new Set<StatementRun>();
  const latest = new Map<Scope | undefined, StatementRun>();
  for (const each of log) {
    const { scope, site } = each;
    // The test of a loop belongs to the pass that it allows.
    const owner = site.role === 'pass' && isTested(latest.get(scope.parent)) ? scope.parent : scope;
    const open = latest.get(owner);
    const continues = open?.observations.every(
      (other) => other.site.statement === site.statement && other.site !== site,
    );
    const run = open && continues ? open : { scope, line: 0, observations: [] };
    if (run === open) latest.delete(owner);
    run.scope = scope;
    run.line = Math.max(run.line, site.line);
    run.observations.push(each);
    latest.set(scope, run);
    runs.delete(run);
    runs.add(run);
  }
  return [...runs];
}

const isTested = (run: StatementRun | undefined): boolean => run?.observations.at(-1)?.site.role === 'loop-condition';

/** Returns one row per line. Leaves out the runs that have nothing to show. */
export function toRows(runs: readonly StatementRun[]): ValueRow[] {
  const rows = new Map<string, ValueRow>();
  for (const each of runs) {
    const run = toLineRun(each);
    if (run.inputs.length + run.results.length === 0) continue;
    const { file } = each.scope.module;
    const row = rows.get(`${file}:${each.line}`) ?? { file, line: each.line, runs: [] };
    row.runs.push(run);
    rows.set(`${file}:${each.line}`, row);
  }
  return [...rows.values()];
}

export const isResult = ({ site }: Observation): boolean => /^(result|field|returns|assigns)$/.test(site.role);

function toLineRun({ scope, observations }: StatementRun): LineRun {
  const shown = observations.filter(({ text }) => text !== '');
  const test = shown.find(({ site }) => site.role.endsWith('condition'));
  const inputs = toParts(shown.filter((each) => each !== test && !isResult(each)));
  const results = toParts(shown.filter(isResult));
  // `x = 0 → true` would look like a statement about `x`.
  if (test && inputs.at(-1)?.text !== `${test.site.label} = ${test.text}`)
    results.push({ kind: inputs.length > 1 ? 'value' : 'outcome', text: test.text });
  return { repetitions: repetitionsOf(scope), inputs, results };
}

function toParts(observations: readonly Observation[]): ValuePart[] {
  const parts = observations.map(({ site: { role, label }, text }): ValuePart => {
    if (role === 'returns' || role === 'assigns') return { kind: role, text };
    return { kind: 'value', text: role === 'field' ? `${label}: ${text}` : `${label} = ${text}` };
  });
  return [...new Map(parts.map((part) => [part.text, part])).values()];
}

function repetitionsOf(scope: Scope | undefined): Repetition[] {
  if (!scope) return [];
  const { site, number, count, parent } = scope;
  const own: Repetition = { kind: site?.role === 'pass' ? 'pass' : 'call', number, count };
  return [...repetitionsOf(parent), ...(count > 1 ? [own] : [])];
}
