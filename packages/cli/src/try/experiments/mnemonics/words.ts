/**
 * The 1,024 words of SLIP-0039 and its official test cases, from the package `slip39`. The package's code is not loaded, because it
 * would add functions to every array and string of this process.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);

/** Description, mnemonics, master secret in hex (empty: the mnemonics are invalid) and the root key of a wallet. */
export type Vector = readonly [name: string, mnemonics: readonly string[], secret: string, rootKey: string];

export const vectors: readonly Vector[] = JSON.parse(readFileSync(require.resolve('slip39/test/vectors.json'), 'utf8'));

const source = readFileSync(require.resolve('slip39/src/slip39_helper.js'), 'utf8');
const list = /const WORD_LIST = \[([^\]]+)\]/.exec(source)?.[1] ?? '';

/** The number of each word. */
export const wordNumbers: ReadonlyMap<string, number> = new Map(
  [...list.matchAll(/"([a-z]+)"/g)].map(([, word = ''], number) => [word, number]),
);
