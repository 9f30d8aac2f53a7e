/**
 * Creates the table of packages in docs/ARCHITECTURE.md from each package.json and from the import rules that `npm test`
 * enforces.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';

const begin = '<!-- packages: written by `npm run manual` -->';
const end = '<!-- end of packages -->';

const groups = ['stages', 'runtimes', 'grading', 'commands', 'tools'];

interface ImportRule {
  name: string;
  comment: string;
}

const { forbidden }: { forbidden: readonly ImportRule[] } = createRequire(import.meta.url)(
  join(root, '.dependency-cruiser.cjs'),
);

/** Replaces the table in this text of ARCHITECTURE.md. */
export function withImportTable(text: string): string {
  const from = text.indexOf(begin);
  const to = text.indexOf(end);
  if (from < 0 || to < from) throw new Error(`Cannot write the table of packages: "${begin}" or "${end}" is missing`);
  return `${text.slice(0, from + begin.length)}\n\n${table()}\n\n${text.slice(to)}`;
}

function table(): string {
  const packages = readPackages();
  const rows = groups.flatMap((group) => [
    `| **${group}** | | |`,
    ...packages
      .filter((each) => each.group === group)
      .map(({ name, description }) => `| \`${name}\` | ${description} | ${allowedImports(name)} |`),
  ]);
  return ['| package | purpose | may import |', '|---|---|---|', ...rows].join('\n');
}

export function readPackages(): { name: string; description: string; group: string }[] {
  return readdirSync(join(root, 'packages')).map((name) => {
    const { description, group } = JSON.parse(readFileSync(join(root, 'packages', name, 'package.json'), 'utf8'));
    if (description && groups.includes(group)) return { name, description, group };
    throw new Error(
      `Cannot describe packages/${name}: add a "description" and a "group" (${groups.join(', ')}) to its package.json`,
    );
  });
}

/** Returns the packages that a package may import. Without a rule, these are all packages. */
function allowedImports(name: string): string {
  const rule = forbidden.find((each) => each.name === `arrow-${name}`);
  if (!rule) return 'every package';
  return (
    /may import (.*?) of ours/
      .exec(rule.comment)?.[1]
      ?.replaceAll(/[\w-]+/g, (each) => (each === 'nothing' ? each : `\`${each}\``)) ?? ''
  );
}
