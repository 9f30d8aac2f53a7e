import { dirname, join } from 'node:path';
import { findMutants } from '@weekend/grading/mutants';
import { runSubmission } from '@weekend/runner/isolation/run';
import { findStage, referenceFile, type Stage } from '@weekend/workshop/stages';
import { temporaryFolder } from '@weekend/workshop/testing/submissions';
import { describe, expect, test } from 'vitest';
import { asyncStages } from '../testing/async-attacks.ts';
import { handIn } from '../testing/class-of.ts';
import { defaultIsolatedLimits } from './isolated-limits.ts';
import { runIsolated } from './run-isolated.ts';
import { processSandbox } from './sandbox/process-sandbox.ts';

/** A long timeout, because the machine may be busy. */
const longTimeout = { timeout: 300_000 };

/** Uses fewer seeds than a real grade, because each call of the student's code is a request to another process. */
const randomOptions = { seed: 1, seeds: 25 };
const never = new AbortController().signal;

/** Returns the result of each milestone from both graders. */
async function verdicts(stage: Stage, solution: string, milestone?: string) {
  const folder = temporaryFolder();
  handIn(folder, 'ada', stage.name, solution);
  const file = join(folder, 'ada', stage.folder, `${stage.name}.ts`);
  const milestoneOption = milestone === undefined ? {} : { milestone };
  const local = await runSubmission({
    stage: stage.name,
    file,
    imports: stage.imports,
    randomOptions,
    ...milestoneOption,
  });
  const { run } = await runIsolated(
    { stage, file, randomOptions, ...milestoneOption },
    processSandbox(),
    defaultIsolatedLimits,
    never,
  );
  const outcomeKinds = ({ proofs }: typeof run) => proofs.map(({ id, outcome }) => [id, outcome.kind]);
  return {
    atHome: outcomeKinds(local),
    inClass: outcomeKinds(run),
    passed: run.proofs.map(({ outcome }) => outcome.kind === 'passed'),
  };
}

describe.for(asyncStages.map((stage): [string, Stage] => [stage.name, stage]))('in %s', ([, stage]) => {
  const mutants = findMutants(dirname(referenceFile(stage)));
  const milestones = stage.milestones.map(({ id }) => id);
  test.for(milestones.filter((_each, i) => i % 6 === 0))(
    '%s finds its first mutant',
    longTimeout,
    async (milestone) => {
      const mutant = mutants.find((each) => each.milestone === milestone)?.name;
      const {
        atHome: local,
        inClass: isolated,
        passed,
      } = await verdicts(stage, `mutants/${milestone}/${mutant}`, milestone);
      expect(isolated).toEqual(local);
      // No milestone may pass. If the mutant never finishes, the list of results is empty.
      expect(passed).not.toContain(true);
    },
  );
});

test('the reference of a stage with plain functions passes every milestone', longTimeout, async () => {
  const stage = findStage('coordinates', 'test');
  const { passed } = await verdicts(stage, stage.name);
  expect(passed).toEqual(stage.milestones.map(() => true));
});
