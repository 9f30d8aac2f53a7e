/** Tests the reports of sample submissions with typical mistakes. See "Public data" in CONTRIBUTING.md. */
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';
import { weekend } from '@weekend/workshop/testing/weekend';
import { expect, test } from 'vitest';

const folder = join(root, '..', 'shared', 'cases', 'stages');

async function outputOf(command: string, name: string): Promise<string> {
  const { stdout } = await weekend(command, name.slice(0, 2), '--submission', join(folder, `${name}.ts`));
  return stdout.replaceAll(/\s+/g, ' ');
}

test.for([
  ['06-naive', /10 of 100 points.*✔ Saved data is there.*10 comes before 9/],
  ['06-nosync', /53 await store\.batch.*forgets its vote and votes again, so the term can have two leaders/],
  ['07-json-dump', /header, `snapshot`, contains all parts.*Send the header without `chunks`/],
  ['07-lastlog', /applied the entries up to 5.*`lastIndex` is 18.*never applied/],
  ['07-took-for-installed', /n1 installed the leader’s snapshot.*64 const received/],
  ['08-noownterm', /lines of onChangeMembers.*function mayChange.*overwrite a committed entry/],
  ['11-samerandom', /one share reveals their XOR: for "test"/],
  ['12-equalprio', /t\.priority <= task\.priority.*evict each other forever/],
] as const)('the report of %s names its mistake', { tags: ['shared'] }, async ([name, expected]) => {
  expect(await outputOf('grade', name)).toMatch(expected);
});

test.for([
  ['06-nosync', '1000 votes lost'],
  ['08-noownterm', 'committed x=A is lost'],
  ['10-sign', 'Check the sign of the force'],
  ['11-samerandom', 'reveal the picture'],
] as const)('the ending fails for %s', { tags: ['shared'] }, async ([name, expected]) => {
  expect(await outputOf('try', name)).toContain(expected);
});
