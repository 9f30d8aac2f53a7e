/** Lets a later milestone repeat tests of earlier ones with new inputs, without charging an earlier mistake again. */
import { asMilestone } from '../../../check.ts';
import { isUnwritten, type Options, type TestFailure, tryTest } from '../../../later-steps.ts';
import { StageError } from '../../../stage-errors.ts';
import type { MilestoneTest } from '../../../suite.ts';

type Verdict = 'passed' | 'unwritten' | 'failed';

/**
 * Runs a milestone's `repeated` test after its own test. A failure of the repeated test is excused if an earlier milestone fails
 * too. That milestone must be worth at least as many points, or a second mistake could raise the mark.
 */
export function addRepeatedTests<Stage extends object, Id extends string>(
  tests: Readonly<Record<Id, MilestoneTest<Stage>>>,
  repeated: NoInfer<Partial<Record<Id, MilestoneTest<Stage>>>>,
  points: NoInfer<Readonly<Record<Id, number>>>,
): Record<Id, MilestoneTest<Stage>> {
  const ids = Object.keys(tests) as Id[];
  /** The verdicts of each stage, so that a whole grade runs a milestone only once. */
  const verdicts = new WeakMap<Stage, Record<string, Verdict>>();

  async function findFailure(id: Id, stage: Stage, options: Options): Promise<TestFailure | undefined> {
    const failure = (await tryTest(tests[id], stage, options)) ?? (await findNewFailure(id, stage, options));
    verdicts.set(stage, { ...verdicts.get(stage), [keyOf(id, options)]: verdictOf(failure) });
    return failure;
  }

  async function findNewFailure(id: Id, stage: Stage, options: Options): Promise<TestFailure | undefined> {
    const failure = repeated[id] && (await tryTest(repeated[id], stage, options));
    if (!failure || options[0].excusesNothing) return failure;
    for (const earlier of ids.slice(0, ids.indexOf(id)).filter((each) => points[each] >= points[id])) {
      const known = verdicts.get(stage)?.[keyOf(earlier, options)];
      const verdict = known ?? verdictOf(await asMilestone(earlier, () => findFailure(earlier, stage, options)));
      if (verdict === verdictOf(failure)) return undefined;
    }
    return failure;
  }

  const testOf =
    (id: Id): MilestoneTest<Stage> =>
    async (stage, ...options) => {
      const failure = await findFailure(id, stage, options);
      if (failure instanceof StageError) throw failure;
      return failure;
    };
  return Object.fromEntries(ids.map((id) => [id, testOf(id)])) as Record<Id, MilestoneTest<Stage>>;
}

const keyOf = (id: string, [{ seed, seeds }]: Options): string => `${id} ${seed} ${seeds}`;

const verdictOf = (failure: TestFailure | undefined): Verdict =>
  !failure ? 'passed' : isUnwritten(failure) ? 'unwritten' : 'failed';
