/** Loads the hidden suite of a stage. */

import { suiteOf } from './stage-definition.ts';
import { findStage, type Handlers, stages } from './stages.ts';
import type { Suite } from './suite.ts';

export async function loadSuite(stage: string): Promise<Suite<Handlers>> {
  const found = findStage(stage);
  if (!found)
    throw new Error(`Cannot find the suite of ${stage}. Stages: ${stages.map(({ name }) => name).join(', ')}`);
  return suiteOf(found);
}
