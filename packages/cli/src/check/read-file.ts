/** Reads the file for `weekend check`, and finds the value of an option in the list of allowed values. */
import { readFileSync, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { getHeapStatistics } from 'node:v8';
import { type Budget, decodeText } from '@weekend/checkers';
import { didYouMean } from '@weekend/messages/did-you-mean';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import { requireHeap, requireSize, usableHeap } from '@weekend/system/format-size';
import { weekendCommand } from '@weekend/system/terminal/command-line';
import { stageNamed } from '@weekend/workshop/stages';
import type { CheckOptions } from './options.ts';

export function parseFile<T>(file: string, parse: (text: string) => T): T {
  let bytes: Uint8Array;
  try {
    requireSize(file, statSync(file).size, maxFileBytes);
    bytes = readFileSync(file);
  } catch (error) {
    if (error instanceof UserError) throw error;
    const problem = t('check-unreadable', { file: resolve(file), code: (error as Error).message.replace(/, .*/s, '') });
    throw new UserError([problem, ...suggestGrade(file)].join('\n'));
  }
  try {
    return parse(decodeWithinMemory(file, bytes));
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const problem = t('check-no-log', { file: resolve(file), why: error.message });
    throw new UserError([problem, ...(file.endsWith('.ts') ? suggestGrade(file) : [])].join('\n'));
  }
}

/** Node.js cannot make a longer string. */
const maxFileBytes = 500 * 2 ** 20;

/** Upper estimates of the heap that reading and checking need, in bytes. */
const heapPerByte = 10;
const heapPerOperation = 1200;
const heapPerList = 250;

const heapLimit = getHeapStatistics().heap_size_limit;

function decodeWithinMemory(file: string, bytes: Uint8Array): string {
  // The size of a pipe is known only now.
  requireSize(file, bytes.length, maxFileBytes);
  let needed = bytes.length * heapPerByte;
  // The text alone can fill a small heap.
  requireHeap(file, needed, heapLimit);

  const text = decodeText(bytes);
  for (const [found] of text.matchAll(/invoke|\[/g)) needed += found === '[' ? heapPerList : heapPerOperation;
  requireHeap(file, needed, heapLimit);
  return text;
}

export const budgetOf = ({ steps }: CheckOptions): Budget => ({
  ...(steps !== undefined && { steps }),
  bytes: Math.min(2 ** 30, Math.floor(usableHeap(heapLimit) / 2)),
});

/** Returns advice for a user who has named a stage instead of a file. */
function suggestGrade(file: string): string[] {
  const stage = stageNamed(basename(file, '.ts'));
  return stage ? [t('advice-grade', { command: `${weekendCommand()} grade ${stage.name}` })] : [];
}

export const codeOf = (error: unknown): string => String((error as NodeJS.ErrnoException).code);

export function oneOf<Name extends string>(
  names: readonly Name[],
  word: string,
  errorKey: 'check-no-level' | 'check-no-model',
): Name {
  const name = names.find((each) => each === word);
  if (name) return name;
  throw new UserError(t(errorKey, { word, meant: didYouMean(word, names), names: names.join(', ') }));
}
