/** Stores the changes by `reset`, `catch-up` and `npm run stubs` for `undo`, newest last. */
import { rmSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { readTextIfExists, withLock, writeFileAtomic } from '@weekend/system/files/atomic-file';
import { progressChanges } from './changes.ts';
import type { WorkspacePaths } from './workspace-paths.ts';

/** A change by one command: the content of each file before and after. Undefined if the file did not exist. */
export interface Step {
  /** The command, for example `reset election`. */
  did: string;
  /** The time in ISO 8601. */
  at: string;
  files: { file: string; before?: string | undefined; after?: string | undefined }[];
}

/** Changes files and stores their previous content. */
export function recordStep(
  { home }: WorkspacePaths,
  did: string,
  after: readonly { file: string; text: string | undefined }[],
): Step {
  return withLock(home, () => {
    const files = after.map(({ file, text }) => ({ file, before: readTextIfExists(file), after: text }));
    const step: Step = { did, at: new Date().toISOString(), files };
    // Stores the step before the files change, so that an interruption cannot lose the previous content.
    writeSteps(home, [...stepsIn(home), step]);
    for (const { file, text } of after) put(file, text);
    return step;
  });
}

export interface UndoResult {
  step: Step;
  /** The files that the student changed after this step. `as` is the file with a copy of their latest text. */
  kept: { file: string; as: string }[];
}

/** Reverts the newest change. Returns undefined if there is nothing to undo. */
export function undo({ home }: WorkspacePaths): UndoResult | undefined {
  return withLock(home, () => {
    const steps = stepsIn(home);
    const step = steps.pop();
    if (!step) return undefined;
    const kept: UndoResult['kept'] = [];
    for (const { file, before, after } of step.files) {
      const now = readTextIfExists(file);
      if (now !== undefined && now !== after && now !== before)
        kept.push({ file, as: saveCopy(home, file, now, steps.length) });
      put(file, before);
    }
    writeSteps(home, steps);
    progressChanges.emit('change');
    return { step, kept };
  });
}

export const readSteps = ({ home }: WorkspacePaths): readonly Step[] => stepsIn(home);

const maxSteps = 200;

const fileOf = (home: string): string => join(home, 'history.json');

function stepsIn(home: string): Step[] {
  const text = readTextIfExists(fileOf(home));
  if (text === undefined) return [];
  try {
    const { version, steps } = JSON.parse(text) as { version: number; steps: Step[] };
    // Version 1 has absolute paths, which lead to the old folder after a move or a copy.
    const inside = (file: string): string =>
      (version === 1 && /exercises.\d\d-[\w-]+.[\w.-]+$|\.weekend.lineup\.json$/.exec(file)?.[0]) || file;
    return mapFiles(steps, (file) => resolve(home, '..', inside(file)));
  } catch {
    // Keeps a copy of an unreadable history.
    writeFileAtomic(`${fileOf(home)}.damaged`, text);
    return [];
  }
}

function writeSteps(home: string, steps: readonly Step[]): void {
  const stored = mapFiles(steps.slice(-maxSteps), (file) => relative(dirname(home), file).replaceAll(sep, '/'));
  writeFileAtomic(fileOf(home), `${JSON.stringify({ version: 2, steps: stored }, null, 2)}\n`);
}

const mapFiles = (steps: readonly Step[], change: (file: string) => string): Step[] =>
  steps.map((step) => ({ ...step, files: step.files.map((each) => ({ ...each, file: change(each.file) })) }));

function put(file: string, text: string | undefined): void {
  if (text === undefined) rmSync(file, { force: true });
  else writeFileAtomic(file, text, modeOf(file));
}

/** Returns the file's current mode, or the default for a new file. */
const modeOf = (file: string): number => (statSync(file, { throwIfNoEntry: false })?.mode ?? 0o644) & 0o777;

function saveCopy(home: string, file: string, text: string, number: number): string {
  const at = new Date().toISOString().replaceAll(/[:.]/g, '-');
  const as = join(home, 'kept', `${at}-${number}-${basename(file)}`);
  writeFileAtomic(as, text);
  return as;
}
