/** Finds the advice about TypeScript that comes before the hints. It reads the current file, so a corrected line gets none. */
import { existsSync } from 'node:fs';
import { translate } from '@weekend/messages/translate';
import { typeCheck } from '@weekend/runner/grade/type-check';
import { type Stage, stubFile } from '@weekend/workshop/stages';
import { withFilePath } from '../grade/clickable-paths.ts';
import { findLikelyCause } from '../grade/likely-cause.ts';
import { formatWarning } from '../grade/warning-lines.ts';

/** Returns a syntax error, or the habit that probably causes the milestone's failure, with its place. */
export async function findLanguageAdvice(stage: Stage, milestone: string | undefined): Promise<string | undefined> {
  const file = stubFile(stage);
  const compiled = existsSync(file) ? await typeCheck(file, stage.imports) : undefined;
  if (compiled?.kind === 'errors') return translate(withFilePath(compiled.errors[0] ?? '', file));
  const cause = compiled?.kind === 'compiles' ? findLikelyCause(stage, file, milestone, compiled.warnings) : undefined;
  return cause && formatWarning(cause, file);
}
