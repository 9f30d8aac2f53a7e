/**
 * Converts the flags of a key-value pair, which are whole numbers from 0 to 2^64 - 1. JSON numbers above 2^53 - 1 lose digits, so
 * the log and the messages contain larger flags as text. Stages only store flags and never use their value, so their type stays
 * `number`.
 */
const maxFlags = 2n ** 64n - 1n;

/** Parses flags. Returns `undefined` if the text is not a whole number from 0 to 2^64 - 1. */
export function parseFlags(text: string): number | undefined {
  if (!/^0*\d{1,20}$/.test(text)) return undefined;
  const number = Number(text);
  if (Number.isSafeInteger(number)) return number;
  return BigInt(text) > maxFlags ? undefined : (BigInt(text).toString() as unknown as number);
}

/** Converts flags to a value that `JSON.stringify` writes with all digits. */
export const flagsAsJson = (flags: number): unknown =>
  typeof flags === 'number' ? flags : (JSON as unknown as { rawJSON(text: string): unknown }).rawJSON(flags);
