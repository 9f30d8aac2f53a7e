/** Reads and writes `released-names.yaml`, the names of all releases. */
import { readFileSync, writeFileSync } from 'node:fs';
import { parse, stringify } from 'yaml';

/** By group, such as a package or a command. */
export type Names = Readonly<Record<string, readonly string[]>>;

const file = new URL('./released-names.yaml', import.meta.url);
const heading = '# Written by `npm run released-names -- COMMIT`. Run it for each release, and never remove a name.\n';

export function readReleasedNames(): { commits: readonly string[]; names: Names } {
  const { commits, names }: { commits: string[]; names: Record<string, string> } = parse(readFileSync(file, 'utf8'));
  return { commits, names: Object.fromEntries(Object.entries(names).map(([group, text]) => [group, text.split(' ')])) };
}

/** Adds the names of a release, and returns how many of them are new. */
export function addReleasedNames(commit: string, added: Names): number {
  const { commits, names } = readReleasedNames();
  const groups = Object.keys({ ...names, ...added }).sort();
  const merged = groups.map((group) => [
    group,
    [...new Set([...(names[group] ?? []), ...(added[group] ?? [])])].sort().join(' '),
  ]);
  const document = { commits: [...new Set([...commits, commit])], names: Object.fromEntries(merged) };
  writeFileSync(file, heading + stringify(document, { lineWidth: 120 }));
  return findMissing(added, names).length;
}

/** Returns the names of `expected` that `found` does not have. */
export const findMissing = (expected: Names, found: Names): { group: string; name: string }[] =>
  Object.entries(expected).flatMap(([group, names]) =>
    names.filter((name) => !found[group]?.includes(name)).map((name) => ({ group, name })),
  );
