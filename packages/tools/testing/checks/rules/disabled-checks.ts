/** Finds the two ways to turn off a check that Biome does not report. */
import { eachLine, isCode, quotesBadCode, type Rule } from '../rule.ts';

const off = /@ts-nocheck|\b(test|it|describe|suite)[.]todo\(/;

export const disabledChecks: Rule = {
  name: 'no file disables the type checker or postpones a test',
  check: (files) =>
    files
      .filter((file) => isCode(file) && !quotesBadCode(file))
      .flatMap((file) => eachLine(file, off, 'correct the types, or write the test')),
  broken: [{ path: 'packages/a/src/a.ts', text: '// @ts-nocheck\n' }],
};
