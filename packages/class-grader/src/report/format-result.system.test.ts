import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { gradeLine } from './format-result.ts';

const lineFor = (why: string) => gradeLine({ stage: 'election', kind: 'not-graded', why });

test.for([
  ['fs.realpathSync("/")', 'Access to this API has been restricted'],
  ['path.join(1)', 'TypeError [ERR_INVALID_ARG_TYPE]: The "path" argument'],
  ['throw new RangeError("too far")', 'RangeError: too far'],
] as const)('after a crash in %s, the line shows the error instead of its place', ([code, error]) => {
  const { stderr } = spawnSync(process.execPath, ['--permission', '--eval', code], { encoding: 'utf8', env: {} });
  expect(lineFor(stderr)).toContain(error);
  expect(lineFor(`the container ended without a result\n${stderr}`)).toBe(lineFor(stderr));
  expect(lineFor(stderr)).not.toContain('\n');
});

test('another reason keeps its first line', () => {
  expect(lineFor('the disk is full\n  throw new Error(text)')).toBe(lineFor('the disk is full'));
  expect(lineFor('the disk is full')).toContain('the disk is full');
});
