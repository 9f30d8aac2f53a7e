/** Stores how many of the three hints of a milestone were shown. */
import { join } from 'node:path';
import type { Mistake } from '@weekend/grading/texts';
import { tryReadJson, withLock, writeFileAtomic } from './atomic-file.ts';
import type { WorkspacePaths } from './workspace-paths.ts';

export const maxHints = 3;

/** Counts `count` more hints as shown, and returns the number of the last, at most three. Each mistake starts with its first hint. */
export function nextHint(
  { home }: Pick<WorkspacePaths, 'home'>,
  stage: string,
  milestone: string,
  mistake?: Mistake,
  count = 1,
): number {
  return withLock(home, () => {
    const steps = read(home);
    const key = `${stage}/${milestone}${mistake ? `/${mistake.id}` : ''}`;
    const step = Math.min((steps[key] ?? 0) + count, maxHints);
    writeFileAtomic(fileOf(home), `${JSON.stringify({ ...steps, [key]: step }, null, 2)}\n`);
    return step;
  });
}

export const hasReadLastHint = ({ home }: WorkspacePaths, stage: string, milestone: string): boolean =>
  Object.entries(read(home)).some(([key, step]) => step === maxHints && `${key}/`.startsWith(`${stage}/${milestone}/`));

const fileOf = (home: string): string => join(home, 'hints.json');

function read(home: string): Record<string, number> {
  const entries = Object.entries(tryReadJson(fileOf(home)) ?? {});
  return Object.fromEntries(entries.filter(([, step]) => Number.isInteger(step))) as Record<string, number>;
}
