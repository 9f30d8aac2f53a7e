/** Ends the run of a scene. */
import type { Picture } from './picture.ts';
import type { SceneRun } from './scene.ts';

/** Returns the first outcome that is true, or undefined if there is none. */
export function chooseOutcome(
  outcomes: Readonly<Record<string, boolean>>,
  picture: Picture,
  values: SceneRun['values'] = {},
): SceneRun | undefined {
  const outcome = Object.keys(outcomes).find((id) => outcomes[id]);
  return outcome === undefined ? undefined : { outcome, values, picture };
}
