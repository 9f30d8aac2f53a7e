/** Decides whether an error of a test comes from the student's code, if the test has called this code without a wrapper. */
import { functionsOf } from '../ignore-unwritten.ts';
import { StageError } from '../stage-errors.ts';

/**
 * Repeats a test that has thrown. Returns its error if a function of the stage has thrown it. Only this second run watches
 * the functions, so that other grades are not slower.
 */
export async function findStageError<Stage>(
  stage: Stage,
  test: (watched: Stage) => unknown,
): Promise<StageError | undefined> {
  const errors = new Set<unknown>();
  const record = (error: unknown): never => {
    errors.add(error);
    throw error;
  };
  const functions = stage as Record<string, (...args: unknown[]) => unknown>;
  const watched = { ...functions };
  for (const name of functionsOf(functions))
    watched[name] = (...args) => {
      try {
        const result = functions[name]?.(...args);
        return result instanceof Promise ? result.catch(record) : result;
      } catch (error) {
        return record(error);
      }
    };
  try {
    await test(watched as Stage);
    return undefined;
  } catch (error) {
    return errors.has(error) ? new StageError(error) : undefined;
  }
}
