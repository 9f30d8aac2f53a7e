/** Translates between the student's record and the keys in the browser, which the package's README lists. */
import { isRecord, parseJson } from '@weekend/protocol/json';
import type { Skip, Student } from '@weekend/workshop/student/record';
import type { SavedGrade } from '@weekend/workshop/student/saved-grade';
import {
  isSavedGrade,
  listChanged,
  listEndingNames,
  parseEndings,
  parseStart,
  serializeStart,
} from '@weekend/workshop/student/stored-json';
import type { Entries } from './edit-times.ts';

/** `hashOf` returns the hash of a stage whose main file has this text, or is the stub. */
export function readStudent(
  entries: Entries,
  names: readonly string[],
  hashOf: (name: string, text?: string) => string | undefined,
): Student {
  const byName = <Value>(read: (name: string) => Value): Record<string, Value> =>
    Object.fromEntries(names.map((name) => [name, read(name)]));
  function readSkip(name: string): Skip | undefined {
    const skip = parseJson(entries[`skipped/${name}`] || 'null');
    if (!isRecord(skip)) return undefined;
    // Release 0.14.0 has stored the skipped text instead of a hash.
    const hash = skip.hash ?? hashOf(name, skip.text?.toString());
    return { kind: skip.kind === 'resumed' ? 'resumed' : 'skipped', hash: String(hash) };
  }
  return {
    grades: byName((name) => readGrade(entries, name)),
    starts: byName((name) => parseStart(entries[`steps/${name}`])),
    skips: byName(readSkip),
    hints: Object.fromEntries(listBelow(entries, 'hints/').map(([key, count]) => [key, Number(count) || 0])),
    endings: parseEndings(listBelow(entries, 'endings/')),
  };
}

/** Returns the keys to write. An empty value removes what the key has said. */
export function listChanges(before: Student, after: Student): Entries {
  const changes: Record<string, string> = {};
  for (const [name, grade] of listChanged(before.grades, after.grades))
    changes[`grades/${name}`] = JSON.stringify(grade);
  for (const [name, start] of listChanged(before.starts, after.starts))
    changes[`steps/${name}`] = serializeStart(start);
  for (const [name, skip] of listChanged(before.skips, after.skips))
    changes[`skipped/${name}`] = skip.kind === 'skipped' || skip.kind === 'resumed' ? JSON.stringify(skip) : '';
  for (const [key, count] of listChanged(before.hints, after.hints)) changes[`hints/${key}`] = `${count}`;
  for (const name of before.endings.flatMap(listEndingNames)) changes[`endings/${name}`] = '';
  for (const ending of after.endings)
    for (const name of listEndingNames(ending)) changes[`endings/${name}`] = ending.how;
  return changes;
}

function readGrade(entries: Entries, name: string): SavedGrade | undefined {
  const grade = parseJson(entries[`grades/${name}`] ?? 'null');
  if (isSavedGrade(grade)) return grade;
  // Releases up to 0.14.0 have stored only these keys.
  const states = listBelow(entries, `progress/${name}/`);
  if (states.length === 0) return undefined;
  const parts = entries[`parts/${name}`]?.split(' ').map((each) => each.split('=')) ?? [];
  return {
    // `view` checks each milestone, and counts the points itself.
    passed: true,
    points: { earned: 0, possible: 0 },
    milestones: Object.fromEntries(states) as SavedGrade['milestones'],
    current: entries[`current/${name}`]?.split(' ') ?? [],
    unwritten: entries[`unwritten/${name}`]?.split(' '),
    parts: Object.fromEntries(parts.map(([id, next]) => [id, { next }])),
  };
}

/** Returns the entries whose keys begin with `prefix`, without it. Leaves out empty values. */
export const listBelow = (entries: Entries, prefix: string): [string, string][] =>
  Object.entries(entries).flatMap(([key, value]) =>
    key.startsWith(prefix) && value ? [[key.slice(prefix.length), value]] : [],
  );
