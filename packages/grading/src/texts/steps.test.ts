import { expect, test } from 'vitest';
import { instructions } from './steps.en.ts';

test('the note names the kept tail only if the new entry is in the right place', () => {
  const expectedFor = (found: string): string | undefined => instructions['entries-after-previous'](found)[1];
  expect(expectedFor('[1,2,1]')).toContain('old entries after it');
  expect(expectedFor('[1,1,1,2]')).toContain('directly after `prevLogIndex`');
});
