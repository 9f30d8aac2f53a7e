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
const nose: string = '\x94\x5c\x90\xa8\x8e\x9f\x98\x59';

test.for<[string, string[], string[]]>([
  ['Shift_JIS', [`${noto}/a.ts`, `${nose}/a.ts`, 'Lee/a.ts'], ['能登一郎/a.ts', '能勢次郎/a.ts', 'Lee/a.ts']],
  ['Shift_JIS with backslashes', [`${noto}\\`, `${noto}\\a.ts`, `${noto}\\node_modules\\b.js`], ['能登一郎/a.ts']],
  [
    'one short Japanese name',
    ['\x8d\xb2\x93\xa1/election.ts', 'Lee/election.ts'],
    ['佐藤/election.ts', 'Lee/election.ts'],
  ],
  ['CP437', ['M\x81ller/a.ts', 'Jos\x82\\a.ts'], ['Müller/a.ts', 'José/a.ts']],
  ['UTF-8 beside Shift_JIS', ['M\xc3\xbcller/a.ts', `${noto}/a.ts`], ['Müller/a.ts', '能登一郎/a.ts']],
])('reads names in %s', async ([, names, paths]) => {
  expect((await entriesOfZip(zipOf(names))).map(({ path }) => path)).toEqual(paths);
});

test.for(['../a.ts', '/a.ts', 'C:\\a.ts', `${noto}\\..\\..\\a.ts`])('refuses the name %j', async (name) => {
  await expect(entriesOfZip(zipOf([name]))).rejects.toThrow(/leads out of the archive/);
});
