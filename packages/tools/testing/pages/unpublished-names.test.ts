/** None of our packages is on npm, so a command that downloads one by its name would run another person's code. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { en } from '@weekend/messages/en';
import { ja } from '@weekend/messages/ja';
import { root } from '@weekend/system/paths';
import { expect, test } from 'vitest';
import { pages } from './documents.ts';

const flags = String.raw`(?:-(?!-package)[\w=-]+\s+)*(?:--package[= ])?`;
const names = '(?:create-)?raft-weekend|@(?:weekend|exercises|solutions)/';
const installer = String.raw`(?:p?npm|yarn|bun)(?:\.cmd)?\s+(?:i|install|add|create|init|dlx)`;
const runner = String.raw`(?:npx|bunx)(?:\.cmd)?|npm exec`;
// `npx weekend` runs the command that `npm start` has installed.
const download = new RegExp(
  String.raw`(?:${installer})\s+${flags}(?:${names}|weekend)(?!\S*\.tgz)|(?:${runner})\s+${flags}(?:${names}|weekend@)(?!\S*\.tgz)`,
);

function readTexts() {
  const patterns = [
    'packages/*/*.{md,js}',
    'packages/cli/{bin,bootstrap}/*.js',
    '{.,packages/cli/src/student-folder/files}/.github/workflows/*',
  ];
  return [
    ...pages,
    ...globSync(patterns, { cwd: root }).map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') })),
    ...[en, ja].flatMap((messages) => Object.entries(messages).map(([path, text]) => ({ path, text }))),
  ];
}

test('no page, message or workflow downloads one of our packages by its name', () => {
  const texts = readTexts();
  expect(texts.map(({ path }) => path)).toContain(join('packages/create/README.md'));
  expect(texts.filter(({ text }) => download.test(text)).map(({ path }) => path)).toEqual([]);
});

test('npx downloads nothing in a clone, so each command that names a package has --yes', () => {
  expect(readFileSync(join(root, '.npmrc'), 'utf8')).toMatch(/^yes=false$/m);
  const commands = readTexts().flatMap(({ text }) => text.match(/npx (--\S+ )*--package=[^…]/g) ?? []);
  expect(commands).not.toEqual([]);
  expect(commands.filter((command) => !command.includes('--yes'))).toEqual([]);
});

test.each([
  ['npm create raft-weekend mine', true],
  ['npx --yes create-raft-weekend@latest --update', true],
  ['npx --package=create-raft-weekend create-raft-weekend', true],
  ['pnpm add -D @weekend/client', true],
  ['npm install -g weekend', true],
  ['npx --package=./create-raft-weekend-1.0.0.tgz create-raft-weekend', false],
  ['npx weekend update FILE', false],
])('`%s` downloads by name: %s', (command, expected) => {
  expect(download.test(command)).toBe(expected);
});
