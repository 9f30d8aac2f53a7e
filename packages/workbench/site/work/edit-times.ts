/** The browser's storage has no file times, so the key `edited/FOLDER` records the last change in a stage's folder. */

export type Entries = Readonly<Record<string, string>>;

export const editKey = (path: string): string => `edited/${path.split('/')[1]}`;

/** Adds the times of the files among `changes`. They are later than all earlier times, even if the clock was set back. */
export function withEditTimes(before: Entries, changes: Entries): Entries {
  const times = Object.keys(before).flatMap((key) => (key.startsWith('edited/') ? Number(before[key]) + 1 || 0 : []));
  const now = Math.max(Date.now(), ...times);
  // Of several uploaded stages, the one with the highest number counts as the last edited one.
  const files = Object.keys(changes).filter((key) => key.startsWith('exercises/'));
  return { ...changes, ...Object.fromEntries(files.sort().map((path, i) => [editKey(path), `${now + i}`])) };
}
