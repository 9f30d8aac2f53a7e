/** Stops a run before it overwrites a file of the mentor or of a student. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/workshop/errors';
import { protectInputs } from '@weekend/workshop/files/protect-inputs';
import { isInside, isSameFile } from '@weekend/workshop/paths';
import type { Plan } from './plan.ts';
import { readLastReport } from './settings.ts';

/** The files and folders that a run replaces in the results folder. */
const replacedNames: readonly string[] = [
  'class.csv',
  'class.html',
  'class.json',
  'mistakes.html',
  'settings.json',
  'submissions',
  'under-way',
];

/** Throws if a report would replace an input, or if the first run into a folder would replace a file that no flag names. */
export function protectFiles(
  { folder, out, settings, rules }: Plan,
  { csv, html }: { csv?: string; html?: string },
): void {
  for (const file of [csv ?? join(out, 'class.csv'), html ?? join(out, 'class.html')]) {
    // A table or a page beside the submissions can be the report of the last run.
    const isHandIn = isInside(file, folder) && !/\.(csv|html?)$/i.test(file);
    protectInputs(file, [settings.roster, ...(rules?.files ?? []), isHandIn ? file : undefined]);
  }
  // An interrupted run leaves its lock, but no report.
  if (existsSync(join(out, '.lock')) || readLastReport(out)?.stages) return;
  const file = replacedNames
    .map((name) => join(out, name))
    .find((path) => existsSync(path) && ![csv, html].some((named) => named && isSameFile(named, path)));
  if (file) throw new UserError(t('class-own-file', { attempt: t('do-grade-class'), file }));
}
