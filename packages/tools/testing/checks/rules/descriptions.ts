/** Checks the description in each package.json, because npm, newcomers and the table of packages use it. */
import type { Rule } from '../rule.ts';

export const descriptions: Rule = {
  name: 'every package has a description',
  check: (files) =>
    files
      .filter(({ path, text }) => /(^|\/)package[.]json$/.test(path) && !JSON.parse(text).description)
      .map(({ path }) => `${path} has no "description" — write in one line what the package does`),
  broken: [{ path: 'packages/a/package.json', text: '{}' }],
};
