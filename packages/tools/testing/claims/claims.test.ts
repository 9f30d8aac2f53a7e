/** Tests that no sentence of an experiment or a scenario is missing from the table of claims. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { en } from '@weekend/messages/en';
import { root } from '@weekend/system/paths';
import { expect, test } from 'vitest';
import { rowsByCommand, withoutRow } from './claims.ts';
import { readWrongFile } from './wrong-file.ts';

const rows = Object.values(rowsByCommand).flat();
const texts: Record<string, string> = en;

const source = globSync('packages/{cluster/src/scenarios/*,serf/src/commands/scenario*,cli/src/try/experiments/*}.ts', {
  cwd: root,
})
  .filter((file) => !file.endsWith('.test.ts'))
  .map((file) => readFileSync(join(root, file), 'utf8'))
  .join('\n');

/** Returns the keys of the sentences in a piece of code. */
const keysIn = (code: string): string[] => (code.match(/(?<=')\w+-[\w-]+(?=')/g) ?? []).filter((key) => key in texts);

test('each line of a scenario, each verdict and each ✔ has a row or a reason', () => {
  const statements = source.match(/(?:printLine\(|expect\(|verdict: t\()[^;]*|.*✔.*/g) ?? [];
  const ticks = keysIn(source).filter((key) => key.startsWith('try-') && texts[key]?.includes('✔'));
  const listed: string[] = [...rows.flatMap(([claims]) => claims), ...Object.values(withoutRow).flat()];
  const claims = [...statements.flatMap(keysIn), ...ticks];
  expect(claims).toEqual(
    expect.arrayContaining(['rose-in-time', 'snapshot-taken', 'gossip-expects-dead', 'try-map-done']),
  );
  expect(claims.filter((key) => !listed.includes(key))).toEqual([]);
});

test('each wrong file exists', () => {
  for (const [, file] of rows) expect(() => readWrongFile(file)).not.toThrow();
});
