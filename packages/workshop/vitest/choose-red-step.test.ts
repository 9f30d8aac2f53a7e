import { expect, test } from 'vitest';
import { chooseRedStep } from './choose-red-step.ts';

test.for([
  { name: 'the failing step is red', passed: [1], step: 3, selected: [1, 2, 3], red: 3 },
  { name: 'an open step replaces a filtered one', passed: [1], step: 2, selected: [1, 3], red: 3 },
  { name: 'a passed step that runs alone stays green', passed: [1], step: 2, selected: [1], red: undefined },
  { name: 'a step without a test still fails', passed: [1, 2, 3], step: 4, selected: [1, 2, 3], red: 3 },
  { name: 'a failure without a step takes the first open one', passed: [], step: undefined, selected: [1, 2], red: 1 },
])('$name', ({ passed, step, selected, red }) => {
  expect(chooseRedStep({ passed, failure: { step, message: '' }, remarks: '' }, [1, 2, 3], selected)).toBe(red);
});
