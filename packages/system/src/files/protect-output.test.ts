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

test.for([
  ['autograder', 'PK\x03\x04setup.sh#!/bin/sh\napt-get install python3'],
  ['class-csv', 'student,points,exam\nada,3,1\n'],
  ['class-page', '<!doctype html>\n<html lang="en">\n<title>Our course</title>'],
  ['replay-page', '<!doctype html>\n<html lang="en">\n<title>Our course</title>\n<style></style>'],
  ['history-picture', '<svg xmlns="http://www.w3.org/2000/svg">\n<title>Logo</title></svg>'],
] as const)('an output of the kind %s does not replace the user’s file of the same format', ([kind, text]) => {
  expect(() => protectOutput(fileWith(text), kind)).toThrow('would replace');
});

test('an output can be a new file, an empty file or a device', () => {
  const empty = fileWith('');
  for (const file of [undefined, `${empty}.new`, empty, devNull])
    expect(() => protectOutput(file, 'class-csv')).not.toThrow();
});
