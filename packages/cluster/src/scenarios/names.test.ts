import { expect, test } from 'vitest';
import { scenarios, vaultSummary } from './all.ts';
import { scenarioNames } from './names.ts';

test('the command line offers each scenario with its own summary', () => {
  const all = [...scenarios, vaultSummary].map(({ name, summary }) => [name, summary]);
  expect(scenarioNames.map((name) => [name, `scenario-${name}`])).toEqual(all);
});
