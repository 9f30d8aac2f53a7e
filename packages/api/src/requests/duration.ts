/** Parses durations in Go's format, which Consul uses: `10s`, `1m30s`, `1.5h`. */

const units: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  // The micro sign and the Greek letter mu.
  '\u00b5s': 1e-3,
  '\u03bcs': 1e-3,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
};

const part = new RegExp(`(\\d+(?:\\.\\d*)?|\\.\\d+)(${Object.keys(units).join('|')})`, 'gy');

/** Go stores a duration as nanoseconds in a signed number of 64 bits. */
const maxMillis = 2 ** 63 / 1e6;

/** Returns the duration in whole milliseconds, which can be negative, or `undefined` if the text is invalid. */
export function parseDuration(text: string): number | undefined {
  const unsigned = text.replace(/^[+-]/, '');
  if (unsigned === '0') return 0;
  if (unsigned === '' || unsigned.replace(part, '') !== '') return undefined;
  let exact = 0;
  for (const [, count, unit] of unsigned.matchAll(part)) exact += Number(count) * (units[unit as string] as number);
  if (exact >= maxMillis) return undefined;
  return text.startsWith('-') ? 0 - wholeMillis(exact) : wholeMillis(exact);
}

/** Rounds up to whole milliseconds. Rounds to nanoseconds first, because 16.1 × 1000 is slightly more than 16,100. */
export const wholeMillis = (millis: number): number => Math.ceil(Math.round(millis * 1e6) / 1e6);
