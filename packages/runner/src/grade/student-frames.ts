/** Finds the lines of the student's files in a stack trace. */
import { dirname, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isFrameworkFile } from '@weekend/system/paths';

const frame = /^at (?:async )?(?:(.+?) \()?(file:.+?):(\d+):(\d+)\)?$/;

/** Returns entries such as `election.ts:12:5 in onRequestVote`, innermost call first, without those of the framework. */
export function findStudentFrames(stack: readonly string[], submission: string): string[] {
  return stack.flatMap((line) => {
    const match = frame.exec(line.trim());
    if (!match) return [];
    const [, name, url, row, column] = match as unknown as [string, string | undefined, string, string, string];
    const file = fileURLToPath(url);
    if (isFrameworkFile(file)) return [];
    const place = `${relative(dirname(submission), file)}:${row}:${column}`;
    return [name === undefined ? place : `${place} in ${name.replace(/^(Object|Module)\./, '')}`];
  });
}
