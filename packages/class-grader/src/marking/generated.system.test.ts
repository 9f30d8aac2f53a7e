/** Tests the four rules of marks with generated classes. `testing/generated-classes-main.ts` checks more of them. */
import { test } from 'vitest';
import { checkClasses } from '../../testing/generated/property.ts';

test(
  'each student gets the true grade or a listed blank, also in a second run and with one more classmate',
  { timeout: 600_000 },
  () => checkClasses(60, 1),
);
