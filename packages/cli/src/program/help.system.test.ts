/** Tests `--help` and the errors of the command line in Japanese: they contain no English, and the columns are aligned. */
// @module-tag isolated

import { en } from '@weekend/messages/en';
import { ja } from '@weekend/messages/ja';
import { displayWidth } from '@weekend/system/terminal/text';
import { startWeekend } from '@weekend/workshop/testing/weekend';
import type { Command } from 'commander';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { runInProcess } from '../../testing/run-in-process.ts';
import { commandNames } from './command-groups.ts';
import { createProgram } from './program.ts';

beforeEach(() => void vi.stubEnv('WEEKEND_LANG', 'ja'));
afterEach(() => vi.unstubAllEnvs());

const japanese = /[\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Han}]/u;

/** Returns whether a text contains only commands, arguments and proper names. */
const isTyped = (text: string): boolean => /^[\w=|,. -]+$/.test(text);

const withSubcommands = (command: Command): Command[] => [command, ...command.commands.flatMap(withSubcommands)];

/** Returns a command and all of its subcommands. */
async function registeredCommands(name: string): Promise<Command[]> {
  const program = await createProgram([name], () => {});
  return withSubcommands(program.commands.find((each) => each.name() === name) ?? program);
}

describe.each([...commandNames, 'weekend'])('%s --help', (name) => {
  test('describes each command, argument and option in Japanese', { tags: ['house-rules'] }, async () => {
    for (const command of await registeredCommands(name)) {
      const texts = [
        command.description(),
        ...command.registeredArguments.map(({ description }) => description),
        ...command
          .createHelp()
          .visibleOptions(command)
          .map(({ description }) => description),
        ...command
          .createHelp()
          .visibleCommands(command)
          .map((each) => each.description()),
      ];
      for (const text of texts) expect(text, `${command.name()}: ${text}`).toMatch(japanese);
    }
  });

  test.each(['ja', 'en'])('fits into 80 columns and lines up (%s)', async (language) => {
    vi.stubEnv('WEEKEND_LANG', language);
    for (const command of await registeredCommands(name)) {
      const lines = command.helpInformation().split('\n');
      for (const line of lines) expect(displayWidth(line), line).toBeLessThanOrEqual(80);
      const columns = lines.flatMap((line) => (descriptionColumn(line) === undefined ? [] : [descriptionColumn(line)]));
      expect(new Set(columns).size, command.name()).toBeLessThanOrEqual(1);
    }
  });

  test('has one style: commands are described with a verb, and all texts begin with a capital letter', async () => {
    vi.stubEnv('WEEKEND_LANG', 'en');
    for (const command of await registeredCommands(name)) {
      if (command.parent) expect(command.description()).toMatch(/^[A-Z][a-z]+s\b.*[^.]$/);
      for (const { description } of [...command.registeredArguments, ...command.options])
        expect(description).toMatch(/^([A-Z]|\w+: ).*[^.]$/);
    }
  });

  test('contains none of Commander’s own headings', async () => {
    for (const command of await registeredCommands(name))
      expect(command.helpInformation()).not.toMatch(
        /Usage|Options|Arguments|Commands|default|display help|\[options\]|\[command\]/,
      );
  });
});

test('the first help page groups all commands by need', async () => {
  const { stdout } = await runInProcess('--help', '--lang', 'en');
  expect(stdout).toMatch(/For every day:.* watch .*For clusters.* cluster .*For mentors:.* kit /s);
  const groups = stdout
    .split('\n\n')
    .map((section): string[] => section.match(/(?<=^ {2})\w[\w-]*/gm) ?? [])
    .filter((names) => names.length > 0);
  expect(groups[0]).toEqual(['watch', 'workbench', 'status', 'grade', 'hint']);
  expect(groups.filter((names) => names.length > 6)).toEqual([]);
  expect(groups.flat().toSorted()).toEqual([...commandNames, 'help'].toSorted());
  const { commands } = await createProgram([], () => {});
  expect(commands.map((command) => command.name())).toEqual(commandNames);
});

test.for(['en', 'ja'])('the first help page has one line of at most 80 columns per command (%s)', async (language) => {
  const { stdout } = await runInProcess('--help', '--lang', language);
  const lines = stdout.split('\n');
  expect(lines.filter((line) => /^ +[^ -]/.test(line))).toHaveLength([...commandNames, 'help'].length);
  expect(lines.filter((line) => displayWidth(line) > 80)).toEqual([]);
});

test('a command’s own help shows its arguments, its subcommands and its whole description', async () => {
  const helpOf = async (name: string): Promise<string> => (await runInProcess(name, '--help', '--lang', 'en')).stdout;
  expect(await helpOf('why')).toMatch(/why \[options\] \[stage\].*In stages 03 to 05/s);
  expect(await helpOf('cluster')).toContain('\n  up [options] [nodes] ');
});

/** Returns the column in which the description starts. */
function descriptionColumn(line: string): number | undefined {
  const term = /^ {2}\S.*? {2,}(?=\S)/.exec(line)?.[0];
  return term === undefined ? undefined : displayWidth(term);
}

test('only commands and names are the same in both languages', { tags: ['house-rules'] }, () => {
  const japaneseBy: Readonly<Record<string, string>> = ja;
  const untranslatedKeys = Object.entries(en).flatMap(([key, text]) => (japaneseBy[key] === text ? [text] : []));
  expect(untranslatedKeys.filter((text) => !isTyped(text.replaceAll(/[{}]/g, '')))).toEqual([]);
});

test.for([
  ['grad', '"weekend grad" を実行できません：\'grad\' というコマンドはありません（もしかして grade ですか）。'],
  [
    'grade elction',
    '"weekend grade" を実行できません："elction" というステージはありません（もしかして "election" ですか）。',
  ],
  ['grade --sed 3', "'--sed' というオプションはありません（もしかして --seed ですか）。使い方は"],
  ['grade --seed', "オプション '--seed <n>' に値が必要です。"],
  ['grade --seed -1', '0 から 4294967295 までの整数を指定してください'],
  ['replay --seed 1', "引数 'stage' が必要です。"],
  ['status extra', "'status' の引数が多すぎます。0 個のところに 1 個あります：extra。"],
  ['cluster', 'コマンドが足りません。'],
  ['grade election --submission /nowhere.ts', '"weekend grade" を実行できません：/nowhere.ts は存在しません。'],
  ['grade election --lineup election', '--lineup の "election" はステージとファイルの指定ではありません。'],
  ['cluster scenario leader-don', '（もしかして "leader-down" ですか）。steady, '],
  ['workbench --port 70000', 'workbench を開けません：--port が 70000 です。'],
  ['join nowhere --name Aki', '"nowhere" に参加できません：'],
  ['class grade /nowhere', '"weekend class grade" を実行できません：/nowhere を読めません。'],
  [
    'bench cluster --nodes 99',
    '"weekend bench cluster" を実行できません：--nodes が "99" です。1 から 9 までの整数を指定してください。',
  ],
])('weekend %s: %s', async ([words, expected]) => {
  const { code, stdout, stderr } = await runInProcess(...(words as string).split(' '));
  expect(stderr).toContain(expected);
  expect(stderr).toMatch(/^[^\n]+\n$/);
  expect([code, stdout]).toEqual([2, '']);
});

test('the JSON output is English in every language', async () => {
  const { stdout } = await startWeekend(['doctor', '--json'], { ...process.env, LANG: 'ja_JP.UTF-8' });
  expect(JSON.parse(stdout).checks.length).toBeGreaterThan(5);
  expect(stdout).not.toMatch(japanese);
});
