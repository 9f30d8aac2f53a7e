/** Writes the output of a command: text, a question, or one JSON document. */
import { createInterface } from 'node:readline';

export function print(text: string): void {
  process.stdout.write(text.endsWith('\n') ? text : `${text}\n`);
}

/** Writes a line to stderr, so that JSON on stdout stays valid. */
export function printWarning(text: string): void {
  process.stderr.write(`${text}\n`);
}

export function printJson(document: unknown): void {
  print(JSON.stringify(document, null, 2));
}

/** Returns whether a person can see a question and answer it. */
export const canAsk = (): boolean => Boolean(process.stdin.isTTY && process.stdout.isTTY && process.stderr.isTTY);

/** Returns true only for "yes". Enter alone, and the end of the input, mean "no". */
export async function confirm(question: string): Promise<boolean> {
  process.stderr.write(`${question} [y/N]${process.stdin.isTTY ? ' ' : '\n'}`);
  const lines = createInterface({ input: process.stdin });
  const { value: answer = '' } = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return /^(y|yes|はい)$/i.test(answer.normalize('NFKC').trim());
}
