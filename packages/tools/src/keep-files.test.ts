import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { expect, test } from 'vitest';
import { otherCommands, writingCommands } from '../testing/writing-commands.ts';
import { formatCommands } from './manual/commands-page.ts';

test('each command and npm script has an entry in packages/tools/testing/writing-commands.ts', async () => {
  const headings = (await formatCommands()).match(/(?<=^#+ )weekend( [a-z][a-z-]*)+/gm) ?? [];
  const isGroup = (name: string) => headings.some((other) => other.startsWith(`${name} `));
  const commands = headings.filter((name) => !isGroup(name));
  const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const existing = [...commands, ...Object.keys(scripts).map((name) => `npm run ${name}`), 'generate-compose.ts'];
  const listed = [...new Set(writingCommands.map(({ name }) => name)), ...Object.values(otherCommands).flat()];
  expect(listed.sort()).toEqual(existing.sort());
});
