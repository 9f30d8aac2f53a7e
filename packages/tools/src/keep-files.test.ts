import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { expect, test } from 'vitest';
import { listCommandNames } from '../testing/command-names.ts';
import { otherCommands, writingCommands } from '../testing/writing-commands.ts';

test('each command and npm script has an entry in packages/tools/testing/writing-commands.ts', async () => {
  const commands = await listCommandNames();
  const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const existing = [...commands, ...Object.keys(scripts).map((name) => `npm run ${name}`), 'generate-compose.ts'];
  const listed = [...new Set(writingCommands.map(({ name }) => name)), ...Object.values(otherCommands).flat()];
  expect(listed.sort()).toEqual(existing.sort());
});
