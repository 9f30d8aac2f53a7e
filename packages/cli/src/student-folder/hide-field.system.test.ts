/** Tests the version of `field.ts` that students receive. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as field from '@weekend/secret-sharing/field';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { fieldFile, hideField } from './hide-field.ts';

test('the hidden arithmetic keeps its exports, and shows no code', async () => {
  const text = await hideField(readFileSync(join(root, fieldFile), 'utf8'));
  expect(text).not.toMatch(/\^|=>/);
  const file = join(temporaryFolder(), 'field.mts');
  writeFileSync(file, text);
  const hidden: typeof field = await import(file);
  expect(Object.keys(hidden).sort()).toEqual(Object.keys(field).sort());
  expect(hidden.combine(field.split([42], [[7]], [1, 2]))).toEqual([42]);
});
