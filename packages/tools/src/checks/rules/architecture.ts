/** Checks that the overview of the architecture stays short. */
import { lineCount, type Rule } from '../rule.ts';

const limit = 200;

export const architecture: Rule = {
  name: `docs/ARCHITECTURE.md is shorter than ${limit} lines`,
  check: (files) =>
    files
      .filter((file) => file.path === 'docs/ARCHITECTURE.md' && lineCount(file) >= limit)
      .map((file) => `${file.path} has ${lineCount(file)} lines — move a part to where it belongs, and link to it`),
  broken: [{ path: 'docs/ARCHITECTURE.md', text: '\n'.repeat(limit) }],
};
