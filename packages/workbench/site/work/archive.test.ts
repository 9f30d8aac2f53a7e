/** Tests downloads and uploads. */
import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { createZip, readUpload } from './archive.ts';

const [election, gossip] = ['exercises/03-election/election.ts', 'exercises/09-gossip/gossip.ts'] as const;
const read = (name: string, bytes: Uint8Array, stored: string[] = []) =>
  readUpload(name, bytes, [election, gossip], 'exercises/03-election', stored);

test('reads its own download', () => {
  const files = {
    [election]: '// 選挙',
    'exercises/03-election/src/election.ts': 'a',
    'exercises/09-gossip/lib/ring.ts': '',
  };
  expect(read('work.zip', createZip(files))).toEqual(files);
});

test("takes only the student's source files from a whole folder", () => {
  const others = [
    'solutions/03-election/election.ts',
    'exercises/03-election/election.test.ts',
    'exercises/03-election/../a.ts',
  ];
  const zip = createZip(Object.fromEntries([election, ...others].map((path) => [`mine/${path}`, path])));
  expect(read('mine.ZIP', zip)).toEqual({ [election]: election });
});

test("puts a stage's file into its stage, and a helper into the open stage", () => {
  expect(read('gossip.ts', strToU8('\uFEFFa\r\nb'))).toEqual({ [gossip]: 'a\nb' });
  expect(read('votes.ts', strToU8('a'))).toEqual({ 'exercises/03-election/votes.ts': 'a' });
});

test.each([
  ['votes.ts', 'exercises/03-election/lib/votes.ts'],
  ['gossip.ts', 'exercises/03-election/lib/gossip.ts'],
  ['election.ts', election],
])('puts %s at %s if the open stage has a module of this name', (name, path) => {
  const stored = [`exercises/09-gossip/${name}`, `exercises/03-election/lib/${name}`];
  expect(read(name, strToU8('a'), stored)).toEqual({ [path]: 'a' });
});

test.each(['election (1).ts', 'election(2).ts', 'election copy.ts', 'election - Copy (2).ts', 'election.ts.txt'])(
  'takes %s as a copy of election.ts',
  (name) => expect(read(name, strToU8('a'))).toEqual({ [election]: 'a' }),
);

test.each([
  ['notes.pdf', 'not-source', strToU8('a')],
  ['damaged.zip', 'damaged', strToU8('a')],
  ['utf-16.ts', 'not-text', Uint8Array.of(0xff, 0xfe, 97, 0)],
  ['large.ts', 'too-large', new Uint8Array(2 ** 20 + 1)],
])('refuses %s as %s', (name, why, bytes) => expect(read(name, bytes)).toBe(why));
