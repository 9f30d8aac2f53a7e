import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { mainPathStages, referenceFile, stubFile } from '@weekend/workshop/stages';
import { expect, test } from 'vitest';
import { packagesPage } from './packages-page.ts';

const [firstTable = ''] = packagesPage().match(/(^\|.*\n)+/m) ?? [];
const rows = firstTable.trimEnd().split('\n').slice(2);

test('the first table has one row for each stage of the first weekend', () => {
  expect(rows.map((row) => row.split(' ')[1])).toEqual(mainPathStages.map(({ number }) => number));
});

test.for(mainPathStages)('the row of $name links its package, stub, suite, solution and provided code', (stage) => {
  const row = rows.find((each) => each.startsWith(`| ${stage.number} `)) ?? '';
  const targets = [...row.matchAll(/\]\((.+?)\)/g)].map(([, target = '']) => join(root, 'packages', target));
  const [exercise = '', stub, suite = '', solution = '', ...provided] = targets;
  const nameOf = (folder: string): string => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).name;

  expect(row).toContain(`\`${nameOf(exercise)}\``);
  expect(stub).toBe(stubFile(stage));
  expect(existsSync(join(suite, 'suite.ts'))).toBe(true);
  expect(join(solution, `${stage.name}.ts`)).toBe(referenceFile(stage));
  expect(provided.map(nameOf)).toEqual(stage.imports.toSorted());
});
