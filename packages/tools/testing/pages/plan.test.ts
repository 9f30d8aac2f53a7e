/** Tests that the system tests compare each output of a guide with a real one. */
import { findCodeBlocks } from '@weekend/book/code-blocks';
import { expect, test } from 'vitest';
import { type Document, documents } from './documents.ts';
import { planPages, type Step } from './plan.ts';

async function planSteps(pages: readonly Document[]): Promise<Step[]> {
  const plans = await Promise.all([false, true].map((withDocker) => planPages({ withDocker }, pages)));
  return plans.flat().flatMap(({ steps }) => steps);
}

/** Returns the blocks of output that follow commands in their section, and are neither checked nor marked `not-run`. */
async function findUncheckedOutputs(page: Document): Promise<string[]> {
  const checked = (await planSteps([page])).map(({ shown }) => shown);
  return findCodeBlocks(page.text).flatMap(({ language, code, heading, notRun }, index, blocks) => {
    const commands = blocks.slice(0, index).findLast((each) => /^(sh|bash)$/.test(each.language));
    if (!/^(text|json)$/.test(language) || commands?.heading !== heading || notRun || commands.notRun) return [];
    return commands.output === code && checked.includes(code) ? [] : code;
  });
}

const guides = documents.filter(({ path }) => /^(README|CONTRIBUTING|docs\/)[^/]+$/.test(path));

test.each(guides)('each output in $path directly follows commands that run, or is marked not-run', async (page) => {
  // See readme-report.system.test.ts.
  const hasOwnTest = (output: string): boolean => page.path.startsWith('README') && output.startsWith('✘');
  expect((await findUncheckedOutputs(page)).filter((output) => !hasOwnTest(output))).toEqual([]);
});

const block = (language: string, code: string): string => `\`\`\`${language}\n${code}\n\`\`\`\n\n`;
const guide = (...parts: string[]): Document => ({ path: 'docs/GUIDE.md', text: parts.join('') });
const grade = block('sh', 'npx weekend grade election');
const output = block('text', 'ok');

test.each([
  ['a placeholder', guide(block('sh', 'npx weekend grade STAGE'), output)],
  ['a command that never runs here', guide(block('sh', 'npm start'), output)],
  ['a command that the test interrupts', guide(block('sh', 'npx weekend watch'), output)],
  ['a sentence', guide(grade, 'It prints:\n\n', output)],
])('finds the unchecked output after %s', async (_, page) => {
  expect(await findUncheckedOutputs(page)).toEqual(['ok\n']);
});

test.each([
  ['JSON', guide(grade, block('json', '{}'))],
  ['blocks in a list', guide((grade + output).replaceAll(/^(?=.)/gm, '   '))],
  ['a scenario', guide(block('sh', 'npx weekend cluster scenario partition'), output)],
  ['marked commands', guide(block('sh not-run: slow', 'npm start'), output)],
  ['a marked output', guide(grade, block('text not-run: needs a terminal', 'ok'))],
  ['a diagram in the next section', guide(grade, '## Design\n\n', output)],
])('accepts %s', async (_, page) => {
  expect(await findUncheckedOutputs(page)).toEqual([]);
});

test('a translation repeats a command only if it shows the output, and then in its language', async () => {
  const translate = (text: string): Promise<Step[]> => planSteps([guide(grade), { path: 'docs/GUIDE.ja.md', text }]);
  expect(await translate(grade)).toMatchObject([{ language: 'en' }]);
  expect(await translate(grade + output)).toMatchObject([{ language: 'en' }, { language: 'ja', shown: 'ok\n' }]);
});

test('a block that uses a cluster runs with the block that has started this cluster', async () => {
  const lines = ['docker compose up', 'curl first', 'npx weekend doctor', 'npx weekend cluster up 3', 'curl second'];
  const steps = await planSteps([guide(...lines.map((line) => block('sh', line)))]);
  expect(steps.filter(({ tags }) => tags.includes('compose')).flatMap((step) => step.lines)).toEqual(lines.slice(0, 2));
});
