/** Stores for which stages the student uses the reference solution, in `.weekend/lineup.json`. */
import { join } from 'node:path';
import { isRecord } from '@weekend/protocol/json';
import { stages } from '../stages.ts';
import { tryReadJson } from './atomic-file.ts';
import { recordStep } from './undo-history.ts';
import type { WorkspacePaths } from './workspace-paths.ts';

type Whose = 'mine' | 'reference';

/** Returns the names of the stages that use the reference solution, in the order of the stages. */
export function readSkippedStages({ home }: Pick<WorkspacePaths, 'home'>): readonly string[] {
  const lineup = read(home);
  return stages.flatMap(({ name }) => (lineup[name] === 'reference' ? [name] : []));
}

/** Saves whether these stages use the reference solution or the student's files. The files themselves do not change. */
export function saveSkippedStages(
  workspace: WorkspacePaths,
  did: string,
  names: readonly string[],
  whose: Whose,
): void {
  const lineup = { ...read(workspace.home), ...Object.fromEntries(names.map((name) => [name, whose])) };
  recordStep(workspace, did, [{ file: lineupFile(workspace.home), text: `${JSON.stringify(lineup, null, 2)}\n` }]);
}

export const lineupFile = (home: string): string => join(home, 'lineup.json');

function read(home: string): Record<string, unknown> {
  const lineup = tryReadJson(lineupFile(home));
  // If the file cannot be read, all stages use the student's own files.
  return isRecord(lineup) ? lineup : {};
}
