/**
 * `lineup.json` has the choices of `catch-up`, each with an id, and `undo` restores this file. What a grade does to a skip is in
 * `returns.json`, so that undoing another `catch-up` does not skip the stage again.
 */
import { join } from 'node:path';
import { isRecord } from '@weekend/protocol/json';
import { toJson, tryReadJson, writeJson } from '@weekend/system/files/atomic-file';
import { stages } from '../../stages.ts';
import type { Skip, Student } from '../../student/record.ts';
import { recordStep } from '../undo-history.ts';
import type { WorkspacePaths } from '../workspace-paths.ts';

export const lineupFile = (home: string): string => join(home, 'lineup.json');

const returnsFile = (home: string): string => join(home, 'returns.json');

export function readSkips(home: string): Student['skips'] {
  const { lineup, skips, returns } = readFiles(home);
  function readSkip(name: string): Skip | undefined {
    if (lineup[name] !== 'reference') return undefined;
    const { id = '', hash } = toRecord(skips[name]);
    const end = toRecord(returns[name]);
    if (end.id === id) return { kind: 'returned', hash: String(end.hash) };
    return { kind: end.resumedId === id ? 'resumed' : 'skipped', hash: typeof hash === 'string' ? hash : undefined };
  }
  return Object.fromEntries(stages.map(({ name }) => [name, readSkip(name)]));
}

/** Writes the skips that one event has changed. They all have the same kind. */
export function writeSkips(at: WorkspacePaths, changed: readonly [string, Skip][]): void {
  const kind = changed[0]?.[1].kind;
  if (!kind) return;
  const { lineup, skips, returns } = readFiles(at.home);
  if (kind === 'resumed' || kind === 'returned') {
    for (const [name, { hash }] of changed) {
      const { id = '' } = toRecord(skips[name]);
      returns[name] = { ...toRecord(returns[name]), ...(kind === 'returned' ? { id, hash } : { resumedId: id }) };
    }
    writeJson(returnsFile(at.home), returns);
    return;
  }
  for (const [name, { hash }] of changed) {
    lineup[name] = kind === 'skipped' ? 'reference' : 'mine';
    skips[name] = { id: crypto.randomUUID(), hash };
  }
  const command = `catch-up ${changed.map(([name]) => name).join(' ')}${kind === 'skipped' ? '' : ' --mine'}`;
  recordStep(at, command, [{ file: lineupFile(at.home), text: toJson({ ...lineup, skips }) }]);
}

function readFiles(home: string): Record<'lineup' | 'skips' | 'returns', Record<string, unknown>> {
  const lineup = toRecord(tryReadJson(lineupFile(home)));
  return { lineup, skips: toRecord(lineup.skips), returns: toRecord(tryReadJson(returnsFile(home))) };
}

const toRecord = (value: unknown): Record<string, unknown> => (isRecord(value) ? value : {});
