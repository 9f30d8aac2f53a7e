/** Finds the task of a stage in the user's language, or in English. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Language, language } from '@weekend/messages/language';
import { root } from './paths.ts';
import type { Stage } from './stages.ts';
import { parseTask, type Task } from './steps.ts';

/** Returns a path relative to the root. */
export function taskFile({ folder }: Stage, expected: Language = language()): string {
  const translated = `exercises/${folder}/README.${expected}.md`;
  return expected !== 'en' && existsSync(join(root, translated)) ? translated : `exercises/${folder}/README.md`;
}

/** Returns the task in its parts. If the student has deleted the README, the task is empty. */
export function readTask(stage: Stage, expected: Language = language()): Task {
  const file = join(root, taskFile(stage, expected));
  return parseTask(existsSync(file) ? readFileSync(file, 'utf8') : '');
}
