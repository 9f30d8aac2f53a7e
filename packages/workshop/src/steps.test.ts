/** Tests how a task is split into steps. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseTask, withoutTerminal } from './steps.ts';

const readme = `# 99 · Title

Hello.

## Step 1: First
<!-- milestones: a b -->

Write \`f\`.

Book: [Terms](terms.md#terms)

## ステップ 2：次
<!-- milestones: -->

End.

## Questions

Why?

<details>
<summary>Rules</summary>

## A rule

</details>
`;

test.for(['\n', '\r\n'])('splits a task whose lines end with %j', (end) => {
  expect(parseTask(readme.replaceAll('\n', end))).toEqual({
    title: '99 · Title',
    introduction: 'Hello.',
    steps: [
      {
        number: 1,
        title: 'First',
        heading: 'Step 1: First',
        line: 5,
        milestones: ['a', 'b'],
        markdown: 'Write `f`.',
        book: { title: 'Terms', href: 'terms.md#terms' },
      },
      { number: 2, title: '次', heading: 'ステップ 2：次', line: 12, milestones: [], markdown: 'End.' },
    ],
    closing: '## Questions\n\nWhy?',
    rules: { title: 'Rules', markdown: '## A rule' },
  });
});

test('a task with missing or moved lines has steps that point at their headings', async () => {
  await fc.assert(
    fc.property(fc.shuffledSubarray(readme.split('\n')), (lines) => {
      for (const { heading, line } of parseTask(lines.join('\n')).steps) expect(lines[line - 1]).toBe(`## ${heading}`);
    }),
    { seed: 1, numRuns: 500 },
  );
});

test('removes only the parts that need a terminal', () => {
  const part = '<!-- terminal -->\nRun it.\n<!-- /terminal -->\n';
  expect(withoutTerminal(`A\n\n${part}\nB\n\n${part}`)).toBe('A\n\nB');
});
