import { copyFileSync, linkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../testing/submissions.ts';
import { protectInputs } from './protect-inputs.ts';

test('an output can replace a copy of an input, but not a hard link to it', () => {
  const input = join(temporaryFolder(), 'history.log');
  writeFileSync(input, 'work');
  copyFileSync(input, `${input}.copy`);
  linkSync(input, `${input}.link`);
  expect(() => protectInputs(`${input}.copy`, [input, `${input}.missing`])).not.toThrow();
  expect(() => protectInputs(`${input}.link`, [input])).toThrow('also reads that file');
});
