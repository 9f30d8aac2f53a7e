/** Tests that each command of a page can be pasted into PowerShell, cmd.exe, zsh and bash, or that the page gives the other form. */
import { findCodeBlocks } from '@weekend/book/code-blocks';
import { en } from '@weekend/messages/en';
import { ja } from '@weekend/messages/ja';
import { expect, test } from 'vitest';
import { commandsIn, isPlaceholder, pages } from './documents.ts';

interface Trap {
  /** Matches the command. Quoted texts are replaced by `""`, except those that a shell would change. */
  pattern: RegExp;
  why: string;
  /** The page may have the command if it also contains this text, or links to the section on Windows that does. */
  unless?: string;
}

const unixTraps: readonly Trap[] = [
  { pattern: /(^|\s)#/, why: 'zsh and cmd.exe pass a comment as arguments' },
  { pattern: /[?*]/, why: 'zsh rejects ? and * without quotes' },
];

const windowsTraps: readonly Trap[] = [
  { pattern: /[\\&;$~<>'`%!]/, why: 'PowerShell or cmd.exe reads this character differently' },
  { pattern: /[,{}()[\]]|\s@|\s-\w+=\S*[.:]/, why: 'PowerShell needs double quotes around this word' },
  {
    pattern: /^(\w+=|(export|cat|rm|cp|mv|ls|sleep|grep|sed|source|sudo|python3|xattr) )/,
    why: 'Windows does not have this',
  },
  { pattern: /^curl .*[/"]/, why: 'in Windows PowerShell, curl is another command', unless: 'curl.exe' },
  { pattern: /^np[mx] .* -- /, why: 'PowerShell removes --', unless: 'npm.cmd' },
  { pattern: /^\.\/weekend/, why: 'cmd.exe does not accept ./', unless: '.\\weekend' },
];

/** A block of the language `bash` is for Unix shells only. */
const bashTrap: Trap = { pattern: /./, why: 'the page must name a shell for Windows', unless: 'Git Bash' };

const computers = pages.find(({ path }) => path === 'docs/COMPUTERS.md')?.text ?? '';
const windowsSection = /^## Windows$.*?^## /ms.exec(computers)?.[0] ?? '';

function findTraps(text: string): string[] {
  const advice = text.includes('COMPUTERS.md#windows') ? text + windowsSection : text;
  const linesOf = (name: string): string[] =>
    findCodeBlocks(text).flatMap(({ language, code }) => (language === name && code.match(/\S.*/g)) || []);
  const inSentences = [
    ...commandsIn(text).flatMap(({ line, block }) => (block ? [] : line)),
    ...(text.match(/(?<=`)curl [^`\n]+(?=`)/g) ?? []),
  ];
  const check = (line: string, traps: readonly Trap[]): string[] => {
    const words = line.replaceAll(/"[^"$`%!]*"|\{\w+\}/g, '""').split(' ');
    const command = words.filter((word) => !isPlaceholder(word)).join(' ');
    return traps
      .filter(({ pattern, unless }) => pattern.test(command) && !(unless && advice.includes(unless)))
      .map(({ why }) => `${line}: ${why}`);
  };
  return [
    ...[...linesOf('sh'), ...inSentences].flatMap((line) => check(line, [...unixTraps, ...windowsTraps])),
    ...linesOf('bash').flatMap((line) => check(line.replaceAll(/'[^']*'/g, '""'), [...unixTraps, bashTrap])),
  ];
}

const messages = { path: 'the messages', text: [en, ja].flatMap(Object.values).join('\n') };

test.each([...pages, messages])('the commands of $path work in all shells', ({ text }) => {
  expect(findTraps(text)).toEqual([]);
});

test.each([
  ['sh', 'npm start # installs'],
  ['sh', 'npx weekend bench cluster --nodes 3,5'],
  ['sh', 'npm test -- --all'],
  ['sh', 'curl "http://127.0.0.1:8080/v1/kv/a?raw"'],
  ['sh', 'A=1 npm test'],
  ['sh', 'npm start && npm test'],
  ['sh', 'serf agent -bind=127.0.0.1:7946'],
  ['bash', 'export A=1'],
])('finds the trap in the %s block %s', (language, line) => {
  expect(findTraps(`\`\`\`${language}\n${line}\n\`\`\`\n`)).toHaveLength(1);
});

test.each([
  ['COMPUTERS.md#windows', 'npm test -- --all', 0],
  ['COMPUTERS.md#macos', 'npm test -- --all', 1],
  ['COMPUTERS.md#windows', 'npm start && npm test', 1],
])('with a link to %s, %s has %i traps', (link, line, count) => {
  expect(findTraps(`[Advice](${link})\n\n\`\`\`sh\n${line}\n\`\`\`\n`)).toHaveLength(count);
});

test('a block that generates a compose file also works after the block of another page', () => {
  const commands = pages
    .flatMap(({ text }) => commandsIn(text))
    .filter(({ block, line }) => block && line.includes('generate-compose.ts'));
  expect(commands).not.toEqual([]);
  expect(commands.filter(({ line }) => !line.includes('--force'))).toEqual([]);
});

test('Compose waits for the nodes, so no curl retries', () => {
  expect(pages.flatMap(({ text }) => text.match(/curl .*--retry.*|compose up -d --build.*/g) ?? [])).toEqual([]);
});

test('a recipe with a student’s files shows the status before its curl, which has a timeout', () => {
  const blocks = pages.flatMap(({ text }) => commandsIn(text)).map(({ block }) => block?.code ?? '');
  const recipes = blocks.filter((block) => /generate-compose.*--lineup mine.*curl/s.test(block));
  expect(recipes).not.toEqual([]);
  for (const recipe of recipes) expect(recipe).toMatch(/cluster status\ncurl -m 10 /);
});
