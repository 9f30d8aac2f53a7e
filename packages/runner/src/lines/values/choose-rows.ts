/** Chooses the few rows of values that a report shows for one call: those nearest to its last decision. */
import type { CodeLine, ValuePart, ValueRow } from '@weekend/grading/code-lines';
import type { RecordedCall } from '@weekend/protocol';
import { functionOf, readSteps, type Step } from './read-steps.ts';
import { observationsOf, type Scope } from './record-values.ts';
import { siblingsOf, toRow } from './to-row.ts';

const maxRows = 4;

/** A helper that runs more often than this is a tool, such as a multiplication. Its last call says little. */
const maxHelperCalls = 3;

/** `lines`: the lines that the report shows. `failure`: its English sentences, which can name the fields that matter. */
export function chooseRows(call: RecordedCall, lines: readonly CodeLine[], failure: string): ValueRow[] {
  const all = readSteps(observationsOf(call), call.lines);
  const steps = lastRuns(all);
  const topics: readonly string[] = failure.match(/\b[a-z]+[A-Z]\w+/g) ?? [];
  const isTopic = ({ observations }: Step): boolean =>
    observations.some(
      ({ site }) => site.role !== 'condition' && site.label.split(/\W/).some((word) => topics.includes(word)),
    );
  const isLastDecision = (step: Step): boolean =>
    step === all.findLast(({ decision, scope }) => /passed|decided/.test(decision) && isInside(scope, step.scope));
  const isOverruled = (step: Step): boolean =>
    all.slice(all.indexOf(step)).some(({ decision, scope }) => decision === 'decided' && isInside(scope, step.scope));
  const isWanted = (step: Step): boolean => {
    // A follower's last decision is always about its `commitIndex`, also if its mistake is in the log or in the reply.
    if (call.name === 'onAppendEntries' && !/commit/i.test(failure) && isAboutCommit(step)) return false;
    // A guard that passed can still be the deciding one: the test for a majority, or that of the field that the failure names.
    if (step.decision === 'passed' || step.decision === 'routine')
      return isLastDecision(step) || (isTopic(step) && !isOverruled(step));
    const isPlainSave = step.observations.every(({ site }) => site.role === 'field');
    return !isPlainSave || /disk|save|restart|crash/.test(failure);
  };

  const candidates = steps.filter(isWanted).flatMap((step) => {
    const row = toRow(step, all);
    return row && lines.some((each) => isSameLine(each, row)) ? [{ step, row }] : [];
  });
  const decided = candidates.findLastIndex(({ step }) => /passed|decided/.test(step.decision));
  const anchor = decided < 0 ? candidates.length : decided;
  const lastScope = steps.findLast(({ decision }) => decision !== 'none')?.scope;
  const rankOf = (step: Step, i: number): number => {
    const isLastLoop = lastScope?.parent === step.scope && lastScope.site?.line === step.statement;
    const distance = Math.min(Math.abs(anchor - i - 0.25), isLastLoop ? 1 : candidates.length);
    const isTool = siblingsOf(functionOf(step.scope), all).length > maxHelperCalls;
    return (isTopic(step) ? distance / 2 : distance) + (isTool ? candidates.length : 0);
  };

  const ranked = candidates.map(({ step, row }, i) => ({ row, rank: rankOf(step, i) })).sort((a, b) => a.rank - b.rank);
  const rows: ValueRow[] = [];
  for (const { row } of ranked) {
    const shown = rows.flatMap(textsOf);
    const isNews = textsOf(row).some((text) => !shown.includes(text));
    if (isNews && rows.length < maxRows && !rows.some((each) => isSameLine(each, row))) rows.push(row);
  }
  return rows.filter((row) => !isRepeatedIn(row, rows));
}

const isAboutCommit = ({ observations }: Step): boolean => observations.some(({ site }) => /commit/i.test(site.label));

/** Returns whether the row has only one variable, which another row compares: `match = 0` beside `match + 1 = 1`. */
function isRepeatedIn(row: ValueRow, rows: readonly ValueRow[]): boolean {
  const [text = '', ...more] = textsOf(row);
  const name = /^(\w+) = /.exec(text)?.[1];
  const inputs = rows.flatMap((other) => (other === row ? [] : other.runs.flatMap((run) => run.inputs)));
  const isArithmetic = ({ text: input }: ValuePart): boolean => input.replace(/ [+-] \d+ = .*/, '') === name;
  return more.length === 0 && inputs.some((input) => input.text === text || isArithmetic(input));
}

/** Returns the last run of each line, within the last call of its function. Of a loop on one line, keeps the body. */
function lastRuns(all: readonly Step[]): Step[] {
  const lastCalls = new Set(new Map(all.map(({ scope }) => [functionOf(scope).site, functionOf(scope)])).values());
  const byLine = new Map<string, Step>();
  for (const step of all.filter(({ scope }) => lastCalls.has(functionOf(scope)))) {
    const { scope, statement, observations } = step;
    const key = `${scope.module.file}:${statement}`;
    const isStartOfPass =
      scope.parent && observations.every(({ site }) => /^(pass|callback|parameter)$/.test(site.role));
    const hasBodyRow = byLine.get(key)?.scope.parent === scope && byLine.get(key)?.results.length !== 0;
    if (!isStartOfPass && !hasBodyRow) byLine.set(key, step);
  }
  const last = new Set(byLine.values());
  return all.filter((step) => last.has(step));
}

const isInside = (scope: Scope | undefined, outer: Scope): boolean =>
  scope !== undefined && (scope === outer || isInside(scope.parent, outer));

const isSameLine = (a: Pick<CodeLine, 'file' | 'line'>, b: ValueRow): boolean => a.file === b.file && a.line === b.line;

const textsOf = ({ runs }: ValueRow): string[] =>
  runs.flatMap(({ inputs, results }) => [...inputs, ...results].map(({ text }) => text));
