/** Tests the names of zip archives that do not state their encoding. */
import { expect, test } from 'vitest';
import { entriesOfZip } from './zip.ts';

/** Returns the directory of an archive of empty files. Each character of a name is one byte. */
function zipOf(names: readonly string[]): Buffer {
  const records = names.map((name) => {
    const header = Buffer.alloc(46);
    header.writeUInt32LE(0x02014b50);
    header.writeUInt16LE(name.length, 28);
    return Buffer.concat([header, Buffer.from(name, 'latin1')]);
  });
  const end = Buffer.alloc(22);
  end.writeUInt32LE(0x06054b50);
  end.writeUInt16LE(names.length, 10);
  return Buffer.concat([...records, end]);
}

const noto: string = '\x94\x5c\x93\x6f\x88\xea\x98\x59';

test.for<[string, string, string, boolean]>([
  ['ASCII', 'Lee\\a.ts', 'Lee/a.ts', false],
  ['UTF-8 without its flag', 'M\xc3\xbcller/a.ts', 'Müller/a.ts', false],
  ['CP437', 'Jos\x82\\a.ts', 'José/a.ts', true],
  ['Shift_JIS', '\x8d\xb2\x93\xa1/election.ts', 'ì▓ôí/election.ts', true],
])('reads a name in %s, and reports whether it is in a code page', async ([, name, path, hasCodePageName]) => {
  expect(await entriesOfZip(zipOf([name]))).toMatchObject([{ path, hasCodePageName }]);
});

test('leaves out folders and generated files whose names are in a code page', async () => {
  expect(await entriesOfZip(zipOf([`${noto}\\`, `${noto}\\node_modules\\b.js`]))).toEqual([]);
});

test.for(['../a.ts', '/a.ts', 'C:\\a.ts', `${noto}\\..\\..\\a.ts`])('refuses the name %j', async (name) => {
  await expect(entriesOfZip(zipOf([name]))).rejects.toThrow(/leads out of the archive/);
});
