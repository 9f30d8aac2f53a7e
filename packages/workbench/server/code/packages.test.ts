import { stages } from '@weekend/grading/stages';
import { expect, test } from 'vitest';
import { packages } from './packages.ts';

test.each(stages)('a browser can load every package that $name may import', ({ imports }) => {
  expect(Object.keys(packages)).toEqual(expect.arrayContaining([...imports]));
});
