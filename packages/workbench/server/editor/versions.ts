/** Decides which earlier versions of a file the editor keeps. */

export interface Version {
  /** Milliseconds since 1970. */
  at: number;
  text: string;
  /** The points of this version, if it was graded. */
  points?: number;
  /** Why the workbench keeps this text for good: it never reached the file, or it lost a conflict. */
  reason?: 'unsaved' | 'replaced';
}

export const maxVersions = 20;
const maxRemovedCharacters = 100;
const maxAgeMs = 5 * 60_000;

/** Returns the list, newest first, with this version. The oldest version leaves a full list, unless it has the most points. */
export function addVersion(versions: readonly Version[], added: Version): Version[] {
  const same = versions.find(({ text }) => text === added.text);
  const all = [{ ...same, ...added }, ...versions.filter((each) => each !== same)];
  const best = all.reduce((a, b) => ((b.points ?? 0) > (a.points ?? 0) ? b : a));
  const dropped = all.length > maxVersions ? all.findLast((each) => each !== best) : undefined;
  return all.filter((each) => each !== dropped);
}

/** Returns whether to keep `before` when `after` replaces it: the edit removes much text, or the newest version is old. */
export function isWorthKeeping(before: Version, after: string, newest: Pick<Version, 'at'> | undefined): boolean {
  const { text, at } = before;
  const { from, to } = findChange(text, after);
  const removed = to - from;
  return removed > Math.min(maxRemovedCharacters, text.length / 2) || at - (newest?.at ?? 0) > maxAgeMs;
}

/** Returns the shortest single replacement that turns `before` into `after`. */
export function findChange(before: string, after: string): { from: number; to: number; insert: string } {
  const shorter = Math.min(before.length, after.length);
  let from = 0;
  let end = 0;
  while (from < shorter && before[from] === after[from]) from++;
  while (from + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end++;
  return { from, to: before.length - end, insert: after.slice(from, after.length - end) };
}
