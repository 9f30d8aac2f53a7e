/** Repeats the failures of a run with `npm test -- --only NAME…`. A name is a test file, or the id of a whole step. */
import type { Result } from './results.ts';
import type { StepReport } from './run-step.ts';
import { idOfStep, type Step } from './steps.ts';

const filesOf = (step: Step): readonly string[] => (step.kind === 'tests' ? step.files : []);

export const namesOfStep = (step: Step): string[] => [idOfStep(step), ...filesOf(step)];

/** Returns the part of a step that `names` select, if there is one. */
export function narrowStep(step: Step, names: readonly string[]): Step[] {
  if (names.includes(idOfStep(step))) return [step];
  const files = filesOf(step).filter((file) => names.includes(file));
  return step.kind === 'tests' && files.length > 0 ? [{ ...step, files }] : [];
}

/** Returns a failure for each of the `names` in this step that ran no test. A step that has failed needs no further failure. */
export function failUntestedNames(
  step: Step,
  names: readonly string[],
  { results, testedFiles }: StepReport,
): Result[] {
  if (results.some(({ kind }) => kind === 'failed')) return [];
  const tested = results.some(({ kind }) => kind === 'passed') ? [idOfStep(step), ...testedFiles] : [];
  const reason =
    'No test ran: each was skipped or left out.\nThe tag `house-rules` needs --house-rules, --no-release leaves out the second tier, and --only-release the first.';
  return namesOfStep(step)
    .filter((name) => names.includes(name) && !tested.includes(name))
    .map((name) => ({ kind: 'failed', name, reason }));
}

/** Returns the file of each failure. A failure without a file, such as a missed deadline, names the whole step. */
export const findFailedNames = (step: Step, results: readonly Result[]): string[] =>
  results
    .filter((result) => result.kind === 'failed')
    .map(({ name }) => filesOf(step).find((file) => name.startsWith(file)) ?? idOfStep(step));

/** Returns the command of this run, with `failed` in place of the names in `only`. `.ci/run` reads this line. */
export function formatRepeatCommand(
  args: readonly string[],
  only: readonly string[],
  failed: readonly string[],
): string {
  const kept = args.filter((arg) => !/^--only(=|$)/.test(arg) && !only.includes(arg));
  return ['npm test --', ...kept, '--only', ...new Set(failed)].join(' ');
}
