/**
 * Loads a file with one passage replaced. The URL contains the position of the passage and the new text:
 * `election.ts?edit=12-20&with=text`. Nothing is written to disk, and the file's imports still work. Importing this
 * module installs the loader for the current thread.
 */
import { registerHooks } from 'node:module';
import { basename } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Job } from './job.ts';
import { compile, type Edit } from './loops.ts';

export type { Edit };

/** Returns the URL of `entry` with this passage of `file` replaced. `entry` is `file` or imports it. */
export function editedFileUrl(entry: string, file: string, { start, end, text }: Edit): string {
  const url = pathToFileURL(entry);
  url.search = new URLSearchParams({ file: basename(file), edit: `${start}-${end}`, with: text }).toString();
  return url.href;
}

const defaultMaxTurns = 3e5;
let [turns, maxTurns] = [0, defaultMaxTurns];

/** Starts a new count. After more iterations than `job.maxTurns`, a loop counts as endless. `GradingThread` calls this. */
export function prepareMilestone(job: Job): void {
  [turns, maxTurns] = [0, job.maxTurns ?? defaultMaxTurns];
}

Object.assign(globalThis, {
  countTurn: () => {
    turns += 1;
    if (turns > maxTurns) throw new Error(`a loop without end: ${maxTurns} turns`);
  },
});

registerHooks({
  resolve(specifier, context, next) {
    const found = next(specifier, context);
    const edited = context.parentURL && editOf(context.parentURL);
    const isNeighbour = specifier.startsWith('./');
    return edited && isNeighbour
      ? { ...found, url: `${found.url}${new URL(context.parentURL as string).search}` }
      : found;
  },
  load(url, context, next) {
    const edit = editOf(url);
    if (!edit) return next(url, context);
    const source = compile(url, basename(fileURLToPath(url)) === edit.file ? edit : undefined);
    return { format: 'module', source, shortCircuit: true };
  },
});

function editOf(url: string): (Edit & { file: string }) | undefined {
  if (!url.startsWith('file:')) return undefined;
  const query = new URL(url).searchParams;
  const [start, end] = (query.get('edit') ?? '').split('-').map(Number);
  const file = query.get('file');
  if (file === null || start === undefined || end === undefined) return undefined;
  return { file, start, end, text: query.get('with') ?? '' };
}
