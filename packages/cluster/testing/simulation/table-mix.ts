/** Prepares the simulation of a table: five nodes, each with other correct files for stages 03 to 05. */

import type { Stages } from '@weekend/raft';
import { mainPathFiles } from '@weekend/workshop/testing/main-path-files';
import { loadSoftware } from '../../src/simulation/load-software.ts';
import { type Plan, planOf } from '../../src/simulation/plan.ts';
import { referenceLineup } from '../../src/simulation/reference-lineup.ts';
import type { Software } from '../../src/simulation/run-context.ts';
import { variantMix } from './variant-mix.ts';

const mainPathStore = { 'kv-store': mainPathFiles['kv-store'] as string };
/**
 * The members of a table never change. Its connections never repeat a message, and a leader that sends entries after each reply
 * would multiply the copies, also in a cluster of its own.
 */
const missingFaults = ['repeated-messages', 'add', 'remove', 'replace', 'empty-disk', 'old-disk'];

/** Returns the plan of a seed without what a table does not have: snapshots, and some of the faults. */
export function tablePlan(seed: number): Plan {
  const plan = planOf(seed);
  const faults = plan.faults.filter(({ kind }) => !missingFaults.includes(kind));
  const features = { hasSnapshots: false, hasMembership: false, firstIndex: 0 };
  return { ...plan, ...features, nodes: 5, firstStart: 'all', steps: [], faults };
}

/** One to four of the nodes have only the main path of stage 05, and the first node also of stages 03 and 04. */
export async function tableMix(seed: number): Promise<Software> {
  const table: Record<string, Stages> = {};
  for (const i of [1, 2, 3, 4, 5]) {
    const lineup = {
      ...variantMix(5 * seed + i),
      ...(i <= 1 + (seed % 4) && mainPathStore),
      ...(i === 1 && mainPathFiles),
    };
    table[`n${i}`] = (await loadSoftware(lineup)).stages;
  }
  return { ...(await loadSoftware({ ...referenceLineup, ...mainPathStore })), table };
}
