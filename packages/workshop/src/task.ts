/** Finds the task of a stage in the user's language, or in English. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Language, language } from '@weekend/messages/language';
import { root } from '@weekend/system/paths';
import type { Stage } from './stages.ts';
import type { StepStart } from './step-start.ts';
import { functionsOf, parseTask, type Task } from './steps.ts';

/** Returns a path relative to the root. */
export function taskFile({ folder }: { folder: string }, expected: Language = language()): string {
  const translated = `exercises/${folder}/README.${expected}.md`;
  return expected !== 'en' && existsSync(join(root, translated)) ? translated : `exercises/${folder}/README.md`;
}

/** The last text of each README, because one screen of `watch` reads its task many times. */
const parsed = new Map<string, { text: string; task: Task }>();

/** Returns the task in its parts. If the student has deleted the README, the task is empty. */
export function readTask(stage: Stage, expected: Language = language()): Task {
  const file = join(root, taskFile(stage, expected));
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  const known = parsed.get(file);
  const task = known?.text === text ? known.task : parseTask(text);
  parsed.set(file, { text, task });
  return task;
}

/** Returns the steps without their texts. */
export function readStepOutlines(stage: Stage): StepStart['steps'] {
  const task = readTask(stage);
  return task.steps.map((step) => ({
    number: step.number,
    milestones: step.milestones,
    functions: functionsOf(task, step, stage.handlers),
  }));
}
