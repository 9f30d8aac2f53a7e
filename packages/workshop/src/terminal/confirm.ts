/** Asks the user a question whose answer is yes or no. */
import { createInterface } from 'node:readline';

/** Returns whether a person can see a question and answer it. */
export const canAsk = (): boolean => Boolean(process.stdin.isTTY && process.stdout.isTTY && process.stderr.isTTY);

/** Returns true only for "yes". Enter alone, and the end of the input, mean "no". */
export async function confirm(question: string): Promise<boolean> {
  process.stderr.write(`${question} [y/N]${process.stdin.isTTY ? ' ' : '\n'}`);
  const lines = createInterface({ input: process.stdin });
  const { value = '' } = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return /^(y|yes|はい)$/i.test(value.normalize('NFKC').trim());
}
