/** Codes that people read aloud and type. They contain no characters that are easily confused. */
import { randomInt } from 'node:crypto';

const alphabet = 'ABCDEFGHJKMNPQRSTVWXYZ23456789';

/** Returns a code in groups of four: `K7QX-M2WD`. Each character has almost five bits. */
export const generateCode = (length: number): string =>
  groupInFours(Array.from({ length }, () => alphabet[randomInt(alphabet.length)]).join(''));

/** Returns the code in its normal form, or undefined if it is invalid. */
export function parseCode(text: string, length: number): string | undefined {
  const characters = normalizeCode(text);
  const isCode = characters.length === length && [...characters].every((character) => alphabet.includes(character));
  return isCode ? groupInFours(characters) : undefined;
}

/** Accepts lower case, spaces and missing dashes. */
export const normalizeCode = (text: string): string => text.toUpperCase().replaceAll(/[\s-]/g, '');

const groupInFours = (characters: string): string => characters.match(/.{1,4}/g)?.join('-') ?? '';
