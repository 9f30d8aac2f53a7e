/** Creates the judge's copy of an error that a handler threw, with its message and the stack frames of the student's file. */
import { type ContractMistake, ContractViolation, NotWritten } from '@weekend/protocol';
import type { ThrownError } from '../wire/wire-messages.ts';

/** Returns the copy. The paths in its stack are those that the judge uses. */
export function restoreError({ name, message, frames, handler }: ThrownError, folders: Folders): unknown {
  const output = removeControlCharacters(message);
  if (name === '') return output;
  if (name === 'NotWritten') return new NotWritten(output, { handler: isName(handler) ? handler : undefined });
  if (name === 'ContractViolation') return new ContractViolation(output);
  const stack = [`${removeControlCharacters(name)}: ${output}`, ...translateFrames(frames, folders)].join('\n');
  return Object.defineProperties(new Error(output), {
    name: { value: removeControlCharacters(name) },
    stack: { value: stack },
  });
}

/** Returns an error of the judge that passed through a handler, with the handler's lines in its stack. */
export function addFrames(error: unknown, { frames }: ThrownError, folders: Folders): unknown {
  if (error instanceof Error)
    Reflect.set(error, 'stack', [error.stack, ...translateFrames(frames, folders)].join('\n'));
  return error;
}

/** Returns the copy of a violation that the sandbox found. */
export function restoreViolation(message: string, mistake: ContractMistake | null): ContractViolation {
  const clean = (_key: string, value: unknown): unknown =>
    typeof value === 'string' ? removeControlCharacters(value) : value;
  return new ContractViolation(removeControlCharacters(message), {
    mistake: JSON.parse(JSON.stringify(mistake), clean) ?? undefined,
  });
}

/** The submission's folder as the sandbox sees it, and as the judge names it. Both are URLs that end in `/`. */
export interface Folders {
  inside: string;
  here: string;
}

/**
 * Keeps only the stack frames of the submission, and replaces the sandbox's path by the judge's: `at onRequestVote
 * (file:///…/election.ts:12:5)`.
 */
export function translateFrames(frames: readonly string[], { inside, here }: Folders): string[] {
  return frames.flatMap((line) => {
    const [, name, url = '', position] = framePattern.exec(line) ?? [];
    if (!url.startsWith(inside)) return [];
    const location = `${here}${url.slice(inside.length)}:${position}`;
    return [name === undefined ? `    at ${location}` : `    at ${name} (${location})`];
  });
}

const framePattern =
  /^\s*at (?:async )?(?:([\w.$<> ]{1,100}) \()?(file:\/\/\/[\w./%@+~:,()'&=!-]{1,1000}):(\d{1,7}:\d{1,7})\)?$/;

/** Replaces control characters, so that a message cannot move the cursor, change colours or reverse the text direction. */
const removeControlCharacters = (text: string): string => text.replaceAll(/[^\P{C}\n\t]/gu, '\ufffd');

const isName = (value: unknown): boolean => typeof value === 'string' && /^\w{1,100}$/.test(value);
