/** Finds tests that are skipped, and tests that prevent others from running. */
import { eachLine, isCode, type Rule } from '../rule.ts';

const silenced = /\b(test|it|describe|suite|bench)[.](only|skip|todo)\(/;

export const silencedTests: Rule = {
  name: 'no test is skipped',
  check: (files) =>
    files
      .filter(isCode)
      .flatMap((file) =>
        eachLine(file, silenced, 'run it or delete it; if it needs a program, give it a tag of requirements.ts'),
      ),
  broken: [{ path: 'packages/a/src/a.test.ts', text: "it.only('works', () => {});\n" }],
};
