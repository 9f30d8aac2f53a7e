/** Finds comments that turn off the type checker. Biome finds `any`. */
import { eachLine, isCode, quotesBadCode, type Rule } from '../rule.ts';

const off = /@ts-ignore|@ts-nocheck/;

export const disabledTypeChecks: Rule = {
  name: 'no file disables the type checker',
  check: (files) =>
    files
      .filter((file) => isCode(file) && !quotesBadCode(file))
      .flatMap((file) => eachLine(file, off, 'name the type, or take unknown and look; @ts-expect-error in a test')),
  broken: [{ path: 'packages/a/src/a.ts', text: '// @ts-nocheck\n' }],
};
