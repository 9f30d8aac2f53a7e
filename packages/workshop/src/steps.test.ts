/** Tests how a task is split into steps. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseTask, splitAtCases, withoutTerminal } from './steps.ts';

const formatQuestion = (text: string, choices: string[], answer: number, reason: string) =>
  [
    `> **Predict.** ${text}\n>`,
    ...choices.map((choice, i) => `> ${i + 1}. ${choice}`),
    `\n<details><summary>Answer</summary>\n\n**${answer}.** ${reason}\n\n</details>`,
  ].join('\n');

const question = formatQuestion('Who wins?', ['n1', 'n2'], 2, 'Its log is newer.');

const readme = `# 99 · Title

[日本語](README.ja.md)

Hello.

## Step 1: First
<!-- milestones: a b -->

Write \`f\`.

${question}

Book: [Terms](terms.md#terms)

## ステップ 2：次
<!-- milestones: -->

End.

## Questions

Why?

<details>
<summary>Answers</summary>

Because.

</details>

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
        line: 7,
        milestones: ['a', 'b'],
        markdown: 'Write `f`.',
        book: { title: 'Terms', href: 'terms.md#terms' },
        question: {
          text: 'Who wins?',
          choices: ['n1', 'n2'],
          answer: 2,
          ids: [1, 2],
          reason: 'Its log is newer.',
          line: 12,
        },
      },
      { number: 2, title: '次', heading: 'ステップ 2：次', line: 25, milestones: [], markdown: 'End.' },
    ],
    closing: '## Questions\n\nWhy?',
    answers: { title: 'Answers', markdown: 'Because.' },
    rules: { title: 'Rules', markdown: '## A rule' },
  });
});

test('a marked section contains the rules, and a single fold then contains the answers', () => {
  const oneFold = readme.slice(0, readme.lastIndexOf('<details>'));
  const marked = oneFold.replace('Why?\n', 'Why?\n\n## Rules\n<!-- rules -->\n\nSave first.\n');
  expect(parseTask(marked)).toEqual({ ...parseTask(readme), rules: { title: 'Rules', markdown: 'Save first.' } });
  expect(parseTask(oneFold).rules?.markdown).toBe('Because.');
});

test('a task with missing or moved lines has steps that point at their headings', async () => {
  await fc.assert(
    fc.property(fc.shuffledSubarray([...readme.split('\n'), '<!-- rules -->']), (lines) => {
      for (const { heading, line } of parseTask(lines.join('\n')).steps) expect(lines[line - 1]).toBe(`## ${heading}`);
    }),
    { seed: 1, numRuns: 500 },
  );
});

test('reordered choices keep their ids, and a question with wrong ids stays in the text', () => {
  const withIds = (ids: string) =>
    parseTask(readme.replace(question, `${question}\n\n<!-- choice ids: ${ids} -->`)).steps[0];
  expect(withIds('2 1')).toMatchObject({ markdown: parseTask(readme).steps[0]?.markdown, question: { ids: [2, 1] } });
  for (const ids of ['1 1', '1', '1 2 3']) expect(withIds(ids)?.question).toBeUndefined();
});

test('returns any question as it was written, and leaves one without a right choice in the text', async () => {
  const text = fc
    .array(fc.constantFrom('a', ' ', '**', '1. ', '> ', '`', '## ', '</details>', '$&', '予'), { minLength: 1 })
    .map((parts) => parts.join(''));
  const choices = fc.array(text, { minLength: 1, maxLength: 9 });
  await fc.assert(
    fc.property(text, choices, fc.integer({ min: 1, max: 9 }), text, (text, choices, answer, reason) => {
      const block = formatQuestion(text, choices, answer, reason);
      const { steps, rules } = parseTask(readme.replace(question, () => block));
      expect([steps.length, rules?.title]).toEqual([2, 'Rules']);
      expect([steps[0]?.markdown, steps[0]?.question]).toEqual(
        answer <= choices.length
          ? ['Write `f`.', { text, choices, answer, ids: choices.map((_, i) => i + 1), reason, line: 12 }]
          : [`Write \`f\`.\n\n${block}`, undefined],
      );
    }),
    { seed: 1, numRuns: 300 },
  );
});

test('removes only the parts that need a terminal', () => {
  const part = '<!-- terminal -->\nRun it.\n<!-- /terminal -->\n';
  expect(withoutTerminal(`A\n\n${part}\nB\n\n${part}`)).toBe('A\n\nB');
});

test('the answers to any sets of cases leave the text of their step, and change nothing else', async () => {
  const answers = fc.array(fc.stringMatching(/^- [A-Z][\w$*` ]*\.$/), { minLength: 1, maxLength: 3 });
  const sets = fc.array(
    answers.map((lines) => lines.join('\n')),
    { minLength: 1, maxLength: 3 },
  );
  await fc.assert(
    fc.property(sets, (lists) => {
      const text = lists
        .map(
          (list) => `<!-- premise -->\nWhich?\n\n<details><summary>Cases</summary>\n\n${list}\n\n</details>\n\nWrite.`,
        )
        .join('\n\n');
      const { steps, rules } = parseTask(readme.replace('Write `f`.', () => text));
      expect(steps[0]?.cases).toEqual({
        answers: lists.map((markdown) => ({ title: 'Cases', markdown })),
        withAnswers: text,
      });
      const passages = splitAtCases(steps[0]?.markdown ?? '').map(({ markdown, isCases }) => [
        markdown.trim(),
        isCases,
      ]);
      const eachSet = [
        ['Which?', true],
        ['Write.', false],
      ];
      expect(passages).toEqual([['', false], ...lists.flatMap(() => eachSet)]);
      expect([steps[0]?.question?.reason, rules?.title]).toEqual(['Its log is newer.', 'Rules']);
    }),
    { seed: 1 },
  );
});
