import { readFileSync } from 'node:fs';
import { root } from '@weekend/workshop/paths';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { publicNames } from './public-names.ts';

test('every released name still exists', async () => {
  const released: Record<string, string> = parse(
    readFileSync(new URL('./released-names.yaml', import.meta.url), 'utf8'),
  );
  const current = await publicNames(root);
  const missing = Object.entries(released).flatMap(([group, names]) =>
    names.split(' ').flatMap((name) => (current[group]?.includes(name) ? [] : [`${group}: ${name}`])),
  );
  expect(missing).toEqual([]);
});
