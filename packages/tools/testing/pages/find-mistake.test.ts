/** Checks every command of every page and message, including those that the system tests cannot run. */
import { en } from '@weekend/messages/en';
import { ja } from '@weekend/messages/ja';
import { expect, test } from 'vitest';
import { commandsIn, pages } from './documents.ts';
import { findMistake } from './find-mistake.ts';

const messages = { path: 'the messages', text: [en, ja].flatMap(Object.values).join('\n') };

test.each([...pages, messages])('the commands of $path are valid', async ({ path, text }) => {
  for (const { line, block } of commandsIn(text))
    expect.soft(await findMistake(line, !block && !path.startsWith('exercises/')), line).toBeUndefined();
});

test.each([
  ['npx weekend grad election', 'unknown command'],
  ['npx weekend grade elections', 'elections'],
  ['npx weekend hint 3 minority', 'no milestone'],
  ['./weekend grade STAGE --quickly', 'unknown option'],
  ['npx weekend cluster kill', 'missing required argument'],
  ['npx weekend cluster scenario leader-gone', 'no scenario'],
  ['npx weekend cluster scenario steady --lineup elections=mine', 'elections'],
  ['npm --prefix exercises/01-concurrency run slow-down', 'no script'],
])('finds the mistake in %s', async (line, mistake) => {
  expect(await findMistake(line, false)).toContain(mistake);
});

test('a command continues until its single quote closes', () => {
  const lines = ["curl -d '[\n  1\n]'", `echo "it's"`, "echo 'a'"];
  expect(commandsIn(['```bash', ...lines, '```'].join('\n')).map(({ line }) => line)).toEqual(lines);
});

test('finds commands in sentences and in blocks, in reading order', () => {
  const text = 'Run `npm\nstart`.\n  ```sh\n  # first\n  a \\\n  b # why\n  ```\n```text\n`npm no`\n```\n`npm test`';
  expect(commandsIn(text).map(({ line }) => line)).toEqual(['npm start', 'a b', 'npm test']);
});
