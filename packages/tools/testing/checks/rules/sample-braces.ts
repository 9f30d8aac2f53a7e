/** Checks that a reader can add an indented line to each loop and branch of a sample, as they would in Python. */
import { findCodeBlocks } from '@weekend/book/code-blocks';
import type { Rule } from '../rule.ts';

const taskOrChapter = /^(exercises|docs\/book)\/.*\.md$/;
const commentOrString = /\/\/.*|\/\*[\s\S]*?\*\/|(['"`])(?:\\.|(?!\1).)*\1/g;

export const sampleBraces: Rule = {
  name: 'in a sample, each loop has braces, and so has each branch whose body is on its own line',
  check: (files) =>
    files
      .filter(({ path }) => taskOrChapter.test(path))
      .flatMap(({ path, text }) =>
        findCodeBlocks(text)
          .filter(({ language }) => language === 'ts' || language === 'js')
          .flatMap(({ code }) => findHeadsWithoutBraces(code.replaceAll(commentOrString, '')))
          .map((head) => `${path}: ${head} — put braces around its body`),
      ),
  broken: [{ path: 'exercises/01-a/README.md', text: '```ts\nfor (const a of all) use(a);\n```\n' }],
};

/** A sample can be a fragment, which a parser would reject. */
function findHeadsWithoutBraces(code: string): string[] {
  return [...code.matchAll(/(?<![\w.])(?:(for|for await|while|if) ?\(|else\b)/g)].flatMap((match) => {
    const [start, keyword = 'else'] = match;
    const end = keyword === 'else' ? match.index + start.length : findEndOfParentheses(code, match.index);
    // A semicolon ends `do { … } while (…)`.
    const allowed = keyword === 'if' || keyword === 'else' ? /^ *\S/ : /^(\s*\{|;)/;
    return allowed.test(code.slice(end)) ? [] : [code.slice(match.index, end)];
  });
}

function findEndOfParentheses(code: string, start: number): number {
  let depth = 0;
  for (let i = start; i < code.length; i++) {
    if (code[i] === '(') depth += 1;
    if (code[i] === ')' && --depth === 0) return i + 1;
  }
  return code.length;
}
