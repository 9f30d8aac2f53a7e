/** Decides whether the student has killed a node, which "Put, kill, get" requires. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeState } from '../running-cluster.ts';

/** Records a kill in the cluster's folder, because the student may start the node again. */
export function recordKill(folder: string): void {
  try {
    writeFileSync(join(folder, 'killed'), '');
  } catch {
    // The kill itself has succeeded, also on a full disk.
  }
}

/** A stopped node beside running ones also counts, because the shell can kill it too. */
export const hasKilledNode = (folder: string, states: readonly NodeState[]): boolean =>
  existsSync(join(folder, 'killed')) || (states.includes('stopped') && states.includes('running'));
