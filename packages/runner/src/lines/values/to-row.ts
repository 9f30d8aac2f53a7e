/** Turns the last run of a statement into its row. In a loop, the row also has the first run. */
import type { Repetition, ValuePart, ValueRow } from '@weekend/grading/code-lines';
import { functionOf, type Step } from './read-steps.ts';
import type { Scope } from './record-values.ts';

/** `all`: the steps of the whole call. Returns undefined if the statement has nothing to show. */
export function toRow(step: Step, all: readonly Step[]): ValueRow | undefined {
  const { scope, statement, observations } = step;
  const isLoop = observations.some(
    ({ site }) => site.role === 'loop' || (site.role === 'condition' && site.use === 'loop'),
  );
  const passes = scope.site?.role === 'pass' ? siblingsOf(scope, all) : [];
  const first = all.find((each) => each.statement === statement && passes.includes(each.scope));
  const isOutermost = scope === all[0]?.scope;

  const runs = (isLoop ? [describeLoop(step, all)] : [...new Set([first ?? step, step])])
    .map((each) => (!isOutermost && showsArguments(each, all) ? each : withoutArguments(each)))
    // The failure already says what the student's function returned.
    .filter(
      ({ inputs, results: [result] }) => inputs.length > 0 || (result && (!isOutermost || result.kind !== 'returns')),
    )
    .map(({ scope, inputs, results }) => ({ repetitions: repetitionsOf(scope, all), inputs, results }));
  const line = isLoop ? statement : Math.max(...observations.map(({ site }) => site.line));
  return runs.length > 0 ? { file: scope.module.file, line, runs } : undefined;
}

/** Returns all passes of the same run of a loop, or all calls of the same helper. */
export const siblingsOf = ({ site, parent }: Scope, all: readonly Step[]): Scope[] => [
  ...new Set(all.map(({ scope }) => scope).filter((each) => each.site === site && each.parent === parent)),
];

function repetitionsOf(scope: Scope | undefined, all: readonly Step[]): Repetition[] {
  if (!scope) return [];
  const siblings = siblingsOf(scope, all);
  const kind = scope.site?.role === 'pass' ? 'pass' : 'call';
  const own: Repetition = { kind, number: siblings.indexOf(scope) + 1, count: siblings.length };
  return [...repetitionsOf(scope.parent, all), ...(siblings.length > 1 ? [own] : [])];
}

const isArgument = ({ text }: ValuePart, step: Step | undefined): boolean =>
  step?.observations.some(({ site }) => site.role === 'parameter' && text.startsWith(`${site.label} = `)) === true;

/** Keeps an argument that the statement compares, such as `i` in `(t, i) => i < 3`. */
function withoutArguments(step: Step): Step {
  const isOperand = ({ text }: ValuePart): boolean =>
    step.observations.some(({ site }) => site.role === 'operand' && text.startsWith(`${site.label} = `));
  return { ...step, inputs: step.inputs.filter((part) => !isArgument(part, step) || isOperand(part)) };
}

/** A helper's arguments are news if they can be swapped, or lead to a result, and the caller has them under other names. */
function showsArguments(step: Step, all: readonly Step[]): boolean {
  if (step.scope.parent || step.inputs.length + step.results.length < 2) return false;
  // The events already show the arguments of a helper that only sends them.
  const own = all.filter(({ scope }) => functionOf(scope) === step.scope).flatMap(({ observations }) => observations);
  if (
    own.every(
      ({ site, value }) => /^(function|parameter)$/.test(site.role) || (site.role === 'returns' && value === undefined),
    )
  )
    return false;
  const callers = all.slice(0, all.indexOf(step)).filter(({ scope }) => scope.site !== step.scope.site);
  const known = callers.flatMap(({ inputs, results }) => [...inputs, ...results].map(({ text }) => text));
  return step.inputs.some(({ text }) => !known.includes(text));
}

/** Returns the number of passes, the loop's variables in the first and the last pass, and what else the loop tests. */
function describeLoop(step: Step, all: readonly Step[]): Step {
  const starts = all.filter(
    ({ scope, observations: [first] }) =>
      scope.parent === step.scope && first?.site.role === 'pass' && first.site.line === step.statement,
  );
  const ends = [...new Set([starts[0], starts.at(-1)])].map((start) =>
    (start?.inputs ?? []).flatMap((part) => (isArgument(part, start) ? part.text : [])).join(', '),
  );
  const count: ValuePart = { kind: 'passes', count: starts.length, text: ends.filter((text) => text).join(' … ') };

  const list = step.observations.find(({ site }) => site.role === 'loop');
  const length = typeof list?.value === 'object' ? list.value?.length : undefined;
  // A loop over a whole list is no news.
  if (length === starts.length && length > 0) return { ...step, inputs: [], results: [] };
  const size: ValuePart[] = length ? [{ kind: 'value', text: `${list?.site.label}.length = ${length}` }] : [];
  return {
    ...step,
    inputs: [count, ...size, ...step.inputs.filter((part) => !isArgument(part, starts[0]))],
    results: [],
  };
}
