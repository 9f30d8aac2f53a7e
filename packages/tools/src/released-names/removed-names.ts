/** Formats `docs/REMOVED-NAMES.md`: the released names that the current code does not have. */
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';
import { findMissing, type Names } from './released-names.ts';

export const removedNamesFile: string = join(root, 'docs/REMOVED-NAMES.md');

const head = `# Removed names

\`npm run released-names\` writes this page. It lists the released names that could not be kept. [Upgrading](UPGRADING.md) has the steps.

- For a mistake, \`id.value\` is a value that the check does not record anymore. An \`id\` alone is a check that was removed.
- \`3:name\` is a column that some releases had in the third place. Releases differ in their order, so read \`class.csv\` by the names of its columns.

| group | names |
|---|---|
`;

export function formatRemovedNames(released: Names, current: Names): string {
  const missing = findMissing(released, current);
  // A missing name includes its values and its inner keys.
  const outermost = missing.filter(
    ({ group, name }) => !missing.some((other) => other.group === group && name.startsWith(`${other.name}.`)),
  );
  const rows = [...Map.groupBy(outermost, ({ group }) => group)].map(
    ([group, names]) => `| ${group} | ${names.map(({ name }) => `\`${name}\``).join(' ')} |\n`,
  );
  return head + rows.join('');
}
