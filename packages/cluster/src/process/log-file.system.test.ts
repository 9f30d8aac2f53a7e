/** Tests how much of a log file is read. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import type { LogPart } from '../running-cluster.ts';
import { readLogFile } from './log-file.ts';

test('reads all of a large log or only its end, and nothing of an empty or missing one', async () => {
  const file = join(temporaryFolder(), 'log');
  const read = async (part: LogPart): Promise<string> =>
    (await Readable.from(readLogFile(file, part)).toArray()).join('');
  expect(await read('end')).toBe('');
  writeFileSync(file, '');
  expect(await read('end')).toBe('');

  const text = `${'起動\n'.repeat(500_000)}last\n`;
  writeFileSync(file, text);
  expect((await read('all')) === text).toBe(true);
  const end = await read('end');
  expect(end.length).toBeLessThan(text.length / 3);
  expect(end.slice(-8)).toBe('起動\nlast\n');
});
