/** Tests that shares recover the secret exactly, and that an invalid share is refused with the reason. */
// @module-tag isolated

import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { split } from '@weekend/secret-sharing/field';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { trustedFile } from '@weekend/workshop/testing/submissions';
import { weekend } from '@weekend/workshop/testing/weekend';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runInProcess } from '../../testing/run-in-process.ts';
import { combineShareFiles } from './combine.ts';
import { formatShare } from './share-file.ts';
import { splitSecretFile } from './split.ts';

const byReference = { lineup: 'secret-sharing=reference' };

test('three of five share files recover the secret, and only their owner can read them', async () => {
  const folder = temporaryFolder();
  const [secret, out] = [join(folder, 'secret'), join(folder, 'shares')];
  const bytes = Buffer.from([0, 255, 10, 13, 128, 0]);
  writeFileSync(secret, bytes);
  const splitResult = await weekend('secret', 'split', secret, '--out', out, '--lineup', byReference.lineup);
  expect([splitResult.code, splitResult.stderr]).toEqual([0, '']);
  const files = readdirSync(out).map((name) => join(out, name));
  expect(files).toHaveLength(5);
  for (const file of files) expect(statSync(file).mode & 0o777).toBe(0o600);
  const [a = '', , c = '', , e = ''] = files;
  const recovered = await weekend('secret', 'combine', e, a, c, '--lineup', byReference.lineup);
  expect([recovered.code, Buffer.from(recovered.stdout)]).toEqual([0, Buffer.from(bytes.toString())]);
});

test('split never overwrites a file, and writes nothing if one share exists', async () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'secret'), 'a secret');
  writeFileSync(join(folder, 'share-4.txt'), 'mine');
  const pendingSplit = splitSecretFile([join(folder, 'secret')], {
    shares: '5',
    threshold: '3',
    out: folder,
    ...byReference,
  });
  await expect(pendingSplit).rejects.toThrow(/share-4\.txt already exists/);
  expect(readdirSync(folder).sort()).toEqual(['secret', 'share-4.txt']);
  expect(readFileSync(join(folder, 'share-4.txt'), 'utf8')).toBe('mine');
});

test('error messages do not repeat a secret that was typed as an argument', async () => {
  for (const input of [
    ['split', 'hunter2'],
    ['split', 'two', 'hunter2'],
    ['split', '--pasword', 'hunter2'],
    ['combine', 'hunter2'],
    ['split', '-phunter2'],
    ['-phunter2'],
    ['split', '--pasword=hunter2'],
  ]) {
    const { code, stdout, stderr } = await runInProcess('secret', ...input);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(/^Cannot .*\n$/);
    expect(stderr).not.toContain('hunter2');
  }
});

/** Writes shares of a secret of two bytes and returns their files. */
function shareFiles(change: (text: string, i: number) => string = (text) => text, secret = '0123abcd'): string[] {
  const folder = temporaryFolder();
  const shares = split(
    [7, 8],
    [
      [1, 2],
      [3, 4],
    ],
    [1, 2, 3, 4],
  );
  return shares.map((share, i) => {
    const file = join(folder, `share-${i + 1}.txt`);
    writeFileSync(file, change(formatShare(share, i + 1, 4, { secret, threshold: 3 }), i));
    return file;
  });
}

const withoutHeader = (text: string): string => text.replace(/^Secret .*\n/, '');

test.each<[string, () => string[], RegExp]>([
  ['too few shares', () => shareFiles().slice(2), /3 shares are needed, and you gave 2/],
  ['one share twice', () => [...shareFiles(), ...shareFiles().slice(0, 1)], /contain the same share/],
  [
    'shares of two secrets',
    () => [...shareFiles().slice(0, 2), ...shareFiles(undefined, 'ffff0000').slice(2)],
    /belong to different secrets/,
  ],
  [
    'shares of two secrets after a share without a header',
    () => [
      ...shareFiles(withoutHeader).slice(0, 1),
      ...shareFiles().slice(1, 2),
      ...shareFiles(undefined, 'ffff0000').slice(2),
    ],
    /share-2\.txt and .*share-3\.txt belong to different secrets/,
  ],
  [
    'a lowered threshold',
    () => shareFiles((text, i) => (i === 0 ? text.replace('Any 3', 'Any 2') : text)).slice(0, 2),
    /3 shares are needed/,
  ],
  [
    'a mistyped share',
    () => shareFiles((text, i) => (i === 2 ? text.replace(/: ./, ': Z') : text)),
    /share-3\.txt was changed/,
  ],
  [
    'an incomplete share',
    () => shareFiles((text, i) => withoutHeader(i === 2 ? text.replace(/: .*/, ': AAM=') : text)),
    /different lengths/,
  ],
  [
    'a file without a share',
    () => shareFiles((text, i) => (i === 1 ? 'Hello, world!' : text)),
    /share-2\.txt has no share/,
  ],
  ['a missing file', () => [...shareFiles(), '/nowhere/share-9.txt'], /file 5 does not exist/],
  ['a folder', () => [tmpdir()], /cannot be read \(EISDIR\)/],
])('combine refuses %s', async (_, files, reason) => {
  await expect(combineShareFiles(files(), byReference)).rejects.toThrow(reason);
});

const combine = (...files: string[]) => runInProcess('secret', 'combine', ...files, '--lineup', byReference.lineup);

test('combine warns exactly if it cannot check the shares', async () => {
  const oneBare = shareFiles((text, i) => (i === 0 ? withoutHeader(text) : text));
  const whoseCode = 'Code in use: the reference solution.\n';
  expect(await combine(...oneBare)).toMatchObject({ code: 0, stdout: '\x07\x08', stderr: whoseCode });
  expect(await combine(...oneBare.slice(1))).toMatchObject({ code: 0, stdout: '\x07\x08', stderr: whoseCode });
  expect((await combine(...oneBare.slice(0, 3))).stderr).toMatch(/^Warning: no checksum .*share-1\.txt\. If/);
});

test('a changed byte never gives a wrong secret without a message, in any order and with any headers', async () => {
  const byte = fc.record({ file: fc.nat(3), at: fc.nat(2), bits: fc.integer({ min: 1, max: 255 }) });
  const order = fc.shuffledSubarray([0, 1, 2, 3], { minLength: 2 });
  await fc.assert(
    fc.asyncProperty(byte, order, fc.subarray([0, 1, 2, 3]), async ({ file, at, bits }, given, bare) => {
      const mistype = (_: string, base64: string) =>
        `: ${Buffer.from(Buffer.from(base64, 'base64').map((each, i) => (i === at ? each ^ bits : each))).toString('base64')}`;
      const files = shareFiles((text, i) => {
        const changed = i === file ? text.replace(/: (.*)/, mistype) : text;
        return bare.includes(i) ? withoutHeader(changed) : changed;
      });
      const { code, stdout, stderr } = await combine(...given.map((i) => files[i] as string));
      if (stdout !== '\x07\x08') expect(stderr).not.toBe('');
      if (given.length === 4 && bare.length < 4) expect([code, stdout]).toEqual([2, '']);
    }),
    { seed: 1 },
  );
});

test('combine prints nothing if the student’s function returns other bytes', async () => {
  const file = trustedFile('export const secretSharing = { combine: () => [7, 9] };', 'secret-sharing.ts');
  await expect(combineShareFiles(shareFiles(), { lineup: `secret-sharing=${file}` })).rejects.toThrow(
    /your `combine` failed/,
  );
});
