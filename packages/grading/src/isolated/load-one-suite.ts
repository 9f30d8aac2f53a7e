/** Loads a suite without the texts of the other stages, so that a grade starts sooner. A bundler cannot follow this import. */
import { describeStage, type Handlers, type Stage, type StageDefinition, suiteOf } from '../stage-definition.ts';
import type { Suite } from '../suite.ts';

export const loadOneSuite = async (stage: string): Promise<Suite<Handlers>> => suiteOf(await loadOneStage(stage));

export async function loadOneStage(stage: string): Promise<Stage> {
  const module: Record<string, StageDefinition<Handlers>> = await import(`../${stage}/stage.ts`);
  return describeStage(Object.values(module)[0] as StageDefinition<Handlers>);
}
