import { writeFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { protectOutput } from './protect-output.ts';

function fileWith(text: string): string {
  const file = join(temporaryFolder(), 'output');
  writeFileSync(file, text);
  return file;
}

test('an output replaces only a file that begins with its signature', () => {
  expect(() => protectOutput(fileWith('ours: 1'), /^ours/)).not.toThrow();
  expect(() => protectOutput(fileWith('not ours'), /^ours/)).toThrow('would replace');
});

test('an output can be a new file, an empty file or a device', () => {
  const empty = fileWith('');
  for (const file of [undefined, `${empty}.new`, empty, devNull])
    expect(() => protectOutput(file, /^ours/)).not.toThrow();
});
