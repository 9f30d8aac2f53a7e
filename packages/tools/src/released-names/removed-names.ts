/** Formats the page of the released names that the current code does not have. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withGeneratedPart } from '../manual/generated-part.ts';
import { findMissing, type Names } from './released-names.ts';

export const removedNamesFile: string = join(import.meta.dirname, 'removed-names.md');

export function formatRemovedNames(released: Names, current: Names): string {
  const missing = findMissing(released, current);
  // A missing name includes its values and its inner keys.
  const outermost = missing.filter(
    ({ group, name }) => !missing.some((other) => other.group === group && name.startsWith(`${other.name}.`)),
  );
  const rows = [...Map.groupBy(outermost, ({ group }) => group)].map(
    ([group, names]) => `| ${group} | ${names.map(({ name }) => `\`${name}\``).join(' ')} |\n`,
  );
  const table = `| group | names |\n|---|---|\n${rows.join('')}`;
  return withGeneratedPart(readFileSync(removedNamesFile, 'utf8'), 'removed names', table);
}
