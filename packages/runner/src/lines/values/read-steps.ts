/** Groups the values of a call by statement, and leaves out those that decided nothing. */
import type { ValuePart } from '@weekend/grading/code-lines';
import { type Observation, type Scope, textOf } from './record-values.ts';
import type { ClauseForm } from './site.ts';

/** One run of a statement. */
export interface Step {
  scope: Scope;
  statement: number;
  observations: Observation[];
  inputs: ValuePart[];
  results: ValuePart[];
  /**
   * `passed`: a test that let the code continue. `routine`: such a test of the handler's own arguments, as in its first lines.
   * `decided`: any other test.
   */
  decision: 'none' | 'routine' | 'passed' | 'decided';
}

/** Returns the steps in the order in which they ended. `ran` has the lines that ran in the call, by file. */
export function readSteps(log: readonly Observation[], ran: Readonly<Record<string, readonly number[]>>): Step[] {
  const groups = groupByStatement(log);
  const idle = new Set(groups.flatMap(findIdleClauses));
  const tested = new Set(log.flatMap(({ site }) => (site.role === 'condition' ? site.variables : [])));
  const deciding = new Set(
    log.flatMap((each) => (each.site.role === 'clause' && !idle.has(each) ? each.site.label : [])),
  );
  const isIdleVariable = ({ site, scope, value }: Observation): boolean =>
    site.role === 'variable' &&
    ((typeof value === 'boolean' && tested.has(site.label) && !deciding.has(site.label)) ||
      !site.usedIn.some((line) => ran[scope.module.file]?.includes(line)));
  for (const each of groups.filter((group) => group.some(isIdleVariable)).flat()) idle.add(each);

  for (const [i, { scope, site }] of [...log.entries()].toReversed()) {
    const caller = log[i + 1];
    if (site.role !== 'returns' || !caller || caller.scope.site === scope.site) continue;
    // A helper whose result decided nothing is idle too. Otherwise, its own row shows the result.
    const start = log.findIndex((each) => each.scope === functionOf(scope));
    if (idle.has(caller) && scope.site?.role === 'function') for (const each of log.slice(start, i + 1)) idle.add(each);
    if (caller.site.role === 'clause' && caller.site.form === 'call') idle.add(caller);
  }

  const variables = new Set(log.flatMap(({ site }) => (site.role === 'variable' ? site.label : [])));
  const isComputed = ({ site, scope }: Observation): boolean =>
    site.role !== 'operand' || site.isComputed || variables.has(site.label) || scope !== log[0]?.scope;
  return groups.flatMap(
    (group) =>
      toStep(
        group.filter((each) => !idle.has(each)),
        tested,
        isComputed,
      ) ?? [],
  );
}

export const functionOf = (scope: Scope): Scope => (scope.parent ? functionOf(scope.parent) : scope);

function groupByStatement(log: readonly Observation[]): Observation[][] {
  const groups = new Set<Observation[]>();
  const latest = new Map<Scope, Observation[]>();
  for (const each of log) {
    const { scope, site } = each;
    const open = latest.get(scope) ?? [];
    // A loop tests its condition again before each pass.
    const continues = open[0]?.site.statement === site.statement && open.every((other) => other.site !== site);
    const group = continues ? open : [];
    group.push(each);
    latest.set(scope, group);
    groups.delete(group);
    groups.add(group);
  }
  return [...groups];
}

/** In a false `a && b`, a true clause decided nothing. The same holds for a false clause in a true `a || b`. */
function findIdleClauses(group: readonly Observation[]): Observation[] {
  return group.flatMap((clause, i) => {
    const { site } = clause;
    if (site.role !== 'clause') return [];
    const whole = group.find((each) => each.site.role === 'condition' && each.site.id === site.condition);
    if (!whole || Boolean(whole.value) === (Boolean(clause.value) !== site.isNegated)) return [];
    const start = group.findLastIndex((each, k) => k < i && each.site.role === 'clause') + 1;
    return group.slice(start, i + 1).filter((each) => /^(operand|input|clause)$/.test(each.site.role));
  });
}

function toStep(
  observations: Observation[],
  tested: ReadonlySet<string>,
  isComputed: (input: Observation) => boolean,
): Step | undefined {
  const [first] = observations;
  if (!first) return undefined;
  const test = observations.find(({ site }) => site.role === 'condition');
  const use = test?.site.role === 'condition' ? test.site.use : undefined;
  const isTrue = Boolean(test?.value);
  const formOf = (id: number): ClauseForm | undefined =>
    observations.flatMap(({ site }) => (site.role === 'clause' && site.id === id ? site.form : []))[0];

  // The lines that ran already show which message arrived, whether a field was set, and whether a flag was true.
  const inputs = observations.filter(({ site, value }) => {
    if (site.role === 'clause')
      return site.form === 'call' || (site.form === 'flag' && (use === 'value' || (!value && value !== false)));
    if (site.role !== 'operand') return site.role === 'input' || site.role === 'parameter';
    const form = formOf(site.clause);
    const isShownByLines = form === 'tag' || (form === 'presence' && (value ?? null) === null && !site.isComputed);
    return !isShownByLines || (use === 'guard' && isTrue);
  });
  const results = observations.filter(({ site, value }) => {
    // `free = true` needs the values that it comes from, because the lines show how its test ended.
    const isFlag = site.role === 'variable' && tested.has(site.label) && typeof value === 'boolean';
    if (isFlag) return inputs.length > 0;
    if (site.role !== 'returns') return /^(variable|result|field|assigns)$/.test(site.role);
    return value !== undefined && (inputs.length > 0 || site.isComputed);
  });

  const parts = { inputs: toParts(inputs), results: toParts(results) };
  if (use && results.length === 0 && inputs.some(({ site }) => site.role === 'operand'))
    // `x = 0 → true` would look like a statement about `x`.
    parts.results.push({ kind: parts.inputs.length > 1 ? 'value' : 'outcome', text: String(isTrue) });
  const decision = decisionOf(use, isTrue, inputs.some(isComputed));
  return { scope: first.scope, statement: first.site.statement, observations, ...parts, decision };
}

function decisionOf(use: string | undefined, isTrue: boolean, computes: boolean): Step['decision'] {
  if (!use) return 'none';
  if (use === 'guard' && !isTrue) return computes ? 'passed' : 'routine';
  // Another `if` that computes something can be wrong although its block did not run.
  return use === 'branch' && !isTrue && !computes ? 'passed' : 'decided';
}

function toParts(observations: readonly Observation[]): ValuePart[] {
  const parts = observations.flatMap((each): ValuePart[] => {
    const [{ role, label }, text] = [each.site, textOf(each)];
    if (text === '') return [];
    return [
      role === 'returns' || role === 'assigns' ? { kind: role, text } : { kind: 'value', text: `${label} = ${text}` },
    ];
  });
  return parts.filter(({ text }, i) => parts.findIndex((other) => other.text === text) === i);
}
