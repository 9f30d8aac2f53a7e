/** A terminal shows only the end of a long output. These functions keep the answer of a command there. */
import { rowsOf } from './failure-lines.ts';
import { joinParts } from './sections.ts';

/** Returns whether the `test` script of an exercise, or of a student's folder, has started this command. */
export const isTestScript = ({ npm_lifecycle_event: name, npm_lifecycle_script: script = '' } = process.env): boolean =>
  name === 'test' && script.includes(' grade');

/** Leaves room for the prompt, and for the error that a package manager prints after a `test` script. */
export const fitsWindow = (lines: readonly string[]): boolean =>
  rowsOf(lines, process.stdout.columns || 80) + (isTestScript() ? 6 : 1) <= (process.stdout.rows || 24);

/**
 * Returns `lines` and `ending`. Between them, repeats each of `keyParts` whose place in `lines` would scroll away.
 * A part that `lines` does not contain stands for their beginning.
 */
export function keepInView(lines: string[], keyParts: readonly string[][], ending: string[]): string[] {
  const repeated: string[] = [];
  for (const part of keyParts) {
    const fromPart = lines.slice(Math.max(0, lines.indexOf(part[0] ?? '')));
    if (!fitsWindow(joinParts([fromPart, repeated, ending]))) repeated.push(...part);
  }
  return joinParts([lines, repeated, ending]);
}
