/** Loads the files of stages 03 to 08 for a simulation. */
import { pathToFileURL } from 'node:url';
import { loadLogStore } from '@weekend/process';
import { loadStages } from '@weekend/raft/deploy';
import type { Lineup } from '@weekend/workshop/lineup';
import type { Software } from './run-context.ts';

export async function loadSoftware(lineup: Lineup): Promise<Software> {
  const urls = Object.fromEntries(Object.entries(lineup).map(([stage, file]) => [stage, pathToFileURL(file).href]));
  return { stages: await loadStages(urls), logStore: await loadLogStore(lineup['log-store'] ?? '') };
}
