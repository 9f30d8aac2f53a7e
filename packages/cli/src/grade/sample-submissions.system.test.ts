/** Tests the reports of whole files with typical mistakes, in other designs than the reference solutions. */

import { readFileSync } from 'node:fs';
import { submission } from '@weekend/workshop/testing/submissions';
import { weekend } from '@weekend/workshop/testing/weekend';
import { expect, test } from 'vitest';
import { formatReport } from '../../testing/format-report.ts';

const readSample = (name: string): string =>
  readFileSync(new URL(`../../testing/samples/${name}.ts.txt`, import.meta.url), 'utf8');

test.for([
  ['06-naive', /10 of 100 points.*✔ Saved data is there.*10 comes before 9/],
  ['06-nosync', /can erase a vote, so the node can vote again.*two leaders.*50 await store\.batch/],
  ['07-json-dump', /header, `snapshot`, contains all parts.*Send the header without `chunks`/],
  ['07-lastlog', /applied the entries up to 5.*`lastIndex` is 18.*never applied/],
  ['07-took-for-installed', /n1 installed the leader’s snapshot.*61 const received/],
  ['08-noownterm', /overwrite committed entries.*lines of onChangeMembers.*function mayChange/],
  ['11-samerandom', /one share reveals their XOR: for "test"/],
  ['12-equalprio', /evict each other forever.*t\.priority <= task\.priority/],
] as const)('the report of %s names its mistake', async ([name, expected]) => {
  expect((await formatReport(name.slice(0, 2), readSample(name))).replaceAll(/\s+/g, ' ')).toMatch(expected);
});

test.for([
  ['06-nosync', 'forgets its vote'],
  ['08-noownterm', '`x=A` is lost'],
  ['10-sign', 'Check the sign of the force'],
  ['11-samerandom', 'reveal the picture'],
] as const)('the ending fails for %s', async ([name, expected]) => {
  const { stdout } = await weekend('try', name.slice(0, 2), '--submission', submission(readSample(name), `${name}.ts`));
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(expected);
});
