/** Loads a suite without the texts of the other stages, so that a grade starts sooner. A bundler cannot follow this import. */
import { describeStage, type Handlers, type StageDefinition, suiteOf } from '../stage-definition.ts';
import type { Suite } from '../suite.ts';

export async function loadOneSuite(stage: string): Promise<Suite<Handlers>> {
  const module: Record<string, StageDefinition<Handlers>> = await import(`../${stage}/stage.ts`);
  return suiteOf(describeStage(Object.values(module)[0] as StageDefinition<Handlers>));
}
