import { readFileSync } from 'node:fs';
import { findStage, referenceFile } from '@weekend/workshop/stages';
import { tokenizer } from 'acorn';
import { expect, test } from 'vitest';
import { inEnglish } from '../isolation/problem-text.ts';
import { findSyntaxCause } from './syntax-error.ts';

function causeOf(source: string, firstLine = Number.POSITIVE_INFINITY): string | undefined {
  const cause = findSyntaxCause(source, firstLine);
  return cause && `${cause.line}:${cause.column} ${inEnglish(cause.explanation)}`;
}

const inFunction = (...lines: string[]): string =>
  ['export const stage = {', '  first(tasks) {', ...lines, '  },', '', '  second() {', '  },', '};'].join('\n');

test.each([
  [
    'a missing }',
    ['    for (const task of tasks) {', '      task();', '    return 1;'],
    /^3:31 This `{` is never closed/,
  ],
  ['a missing } without indentation', ['for (const task of tasks) { task();', 'return 1;'], /^3:27 This `{`/],
  ['an extra }', ['    if (a) {', '    b();', '    }', '    return 1;', '    }'], /^7:5 This `}` has no `{`/],
  ['a missing {', ['    if (a)', '      b();', '    }'], /^5:5 This `}` has no `{`/],
  ['a missing )', ['    results.push(task();', '    done();'], /^3:17 This `\(` is never closed/],
  ['an extra ]', ['    a[0]] = 1;'], /^3:9 This `]` has no `\[`/],
  ['a missing quote', ["    send('a);", "    send('b');"], /^3:10 .* no closing `'`/],
  ['a wrong closing quote', ["    send('a’);"], /^3:12 `’` .* only looks like `'`/],
  ['a wrong closing quote before another string', ['    send("日本”, "b");'], /^3:13 `”` .* only looks like `"`/],
  ['a full-width closing quote', ["    send('a＇);"], /^3:12 `＇` .* only looks like `'`/],
  ['a missing quote after an apostrophe', ["    send('it’s the nodes’ log);"], /^3:10 .* no closing `'`/],
  ['a missing quote after a quotation', ["    send('“a”);"], /^3:10 .* no closing `'`/],
  ['a comment without an end', ['    /* first'], /^3:5 This comment/],
  ['brackets in texts', [`    f('}', /[(]/, \`{\${a}\`; // )`], /^3:6 This `\(`/],
])('finds %s', (_what, lines, expected) => {
  expect(causeOf(inFunction(...lines))).toMatch(expected);
});

test('leaves other errors, and earlier ones, to the compiler', () => {
  expect(causeOf(inFunction('    const = 1;'))).toBeUndefined();
  expect(causeOf(inFunction('    const = 1;', '    f(;'), 3)).toBeUndefined();
});

test('without any one closing bracket of a solution, names the line of its partner', () => {
  const source = readFileSync(referenceFile(findStage('election')), 'utf8');
  const lines: number[] = [];
  for (const { type, start, end, loc } of tokenizer(source, { ecmaVersion: 'latest', locations: true })) {
    if (/^[[({]$/.test(type.label)) lines.push(loc?.start.line ?? 0);
    if (/^[\])}]$/.test(type.label))
      expect(causeOf(source.slice(0, start) + source.slice(end))).toMatch(new RegExp(`^${lines.pop()}:.*never closed`));
  }
});

test.each(['function count(state: State) {\n  }', 'const count = () => 1;'])(
  'finds the helper %s inside the object',
  (helper) => {
    const source = `export const stage = {\r\n  first() {\n  },\n  ${helper}\n};`;
    expect(causeOf(source, 4)).toBe(
      '4:3 `count` is declared inside the object `stage`. Move it below the `};` that closes the object.',
    );
    expect(causeOf(inFunction(helper), 3)).toBeUndefined();
  },
);
