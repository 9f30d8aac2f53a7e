import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { findComposeFile } from './compose-folder.ts';

test('the nearest compose file above a folder is found', () => {
  const top = temporaryFolder();
  const below = join(top, 'a', 'b');
  mkdirSync(below, { recursive: true });
  for (const file of [join(top, 'compose.yaml'), join(top, 'a', 'docker-compose.yml')]) {
    writeFileSync(file, '');
    expect(findComposeFile(below)).toBe(file);
  }
  expect(findComposeFile(top)).toBe(join(top, 'compose.yaml'));
});
