import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { expect, test } from 'vitest';
import { plantedMistakes } from './planted-mistakes.ts';

test('the text of each planted mistake is still in its file', () => {
  const outdated = plantedMistakes.filter(
    ({ file, from }) => !readFileSync(join(root, 'packages', file), 'utf8').includes(from),
  );
  expect(outdated).toEqual([]);
});
