import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { spyOnFiles } from '../../testing/spy-on-files.ts';
import { temporaryFolder } from '../../testing/test-nodes.ts';
import { replaceSmallFile } from './small-file.ts';

test('the folder is synced after the file has its name, except on Windows', async () => {
  const [folder, synced] = [temporaryFolder(), [] as unknown[]];
  spyOnFiles('open').mockImplementation(async (path: string) => ({
    sync: async () => synced.push([path, readdirSync(path)]),
    close: async () => {},
  }));
  await replaceSmallFile(join(folder, 'NODE'), 'n1');
  expect(synced).toEqual(process.platform === 'win32' ? [] : [[folder, ['NODE']]]);
});
