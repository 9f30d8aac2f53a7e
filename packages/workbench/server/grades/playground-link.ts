/**
 * Creates links that open a failing run in the playground. A link contains the stage, milestone and seed, so it also works
 * after a restart.
 */
import type { Result } from '@weekend/workshop/grade';
import type { Stage } from '@weekend/workshop/stages';

/** Returns whether the playground can run the stage. It supports the Raft stages. */
export const isPlayable = ({ imports }: Stage): boolean => imports.includes('@weekend/raft');

/** Returns the link without the server's address, or undefined if there is no run to show. */
export function playgroundLink(stage: Stage, { id, failure }: Pick<Result, 'id' | 'failure'>): string | undefined {
  if (!failure || !isPlayable(stage)) return undefined;
  const seed = /--seed (\d+)/.exec(failure.replay)?.[1];
  const hasRun = (failure.kind === 'broken' || failure.kind === 'threw') && failure.story.length > 0;
  return hasRun && seed !== undefined ? `/#/playground?story=${stage.name}.${id}.${seed}` : undefined;
}
