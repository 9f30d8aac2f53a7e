/** Loads the hidden suite of a stage. */

import { suiteOf } from './stage-definition.ts';
import { findStage, type Handlers, type Stage, stages } from './stages.ts';
import type { Suite } from './suite.ts';

export const loadSuite = async (stage: string): Promise<Suite<Handlers>> => suiteOf(requireStage(stage));

export function requireStage(stage: string): Stage {
  const found = findStage(stage);
  if (found) return found;
  throw new Error(`Cannot find the suite of ${stage}. Stages: ${stages.map(({ name }) => name).join(', ')}`);
}
