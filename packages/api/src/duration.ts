/** Parses durations in Go's format, which Consul uses: `10s`, `1m30s`, `1.5h`. */

const units: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
};

/** Returns the duration in whole milliseconds, or `undefined` if the text is invalid. */
export function parseDuration(text: string): number | undefined {
  if (text === '0') return 0;
  if (!/^(\d+(\.\d+)?(ns|us|µs|ms|s|m|h))+$/.test(text)) return undefined;
  const parts = text.matchAll(/(\d+(?:\.\d+)?)(ns|us|µs|ms|s|m|h)/g);
  const exact = [...parts].reduce((sum, [, count, unit]) => sum + Number(count) * (units[unit as string] as number), 0);
  return wholeMillis(exact);
}

/** Rounds up to whole milliseconds. Rounds to nanoseconds first, because 16.1 × 1000 is slightly more than 16,100. */
export const wholeMillis = (millis: number): number => Math.ceil(Math.round(millis * 1e6) / 1e6);
