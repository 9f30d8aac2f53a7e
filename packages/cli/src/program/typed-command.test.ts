import { expect, test } from 'vitest';
import { parseOnly } from '../../testing/parse-only.ts';
import { commandNames } from './command-groups.ts';
import { createProgram } from './program.ts';
import { version } from './version.ts';

const groups = await Promise.all(
  commandNames.map(async (name) =>
    (await createProgram([name], () => {})).commands.filter((each) => each.name() === name),
  ),
);
const allCommands = groups
  .flat()
  .flatMap((group) => [group.name(), ...group.commands.map((command) => `${group.name()} ${command.name()}`)]);

test.for(allCommands)('a usage error of `%s` shows its own usage and help', async (name) => {
  const expected = new RegExp(`Usage: "\\w+ weekend ${name} .*See "\\w+ weekend ${name} --help"`);
  for (const flag of ['--no-such-flag', '-v', '-vv']) expect(await parseOnly(`${name} ${flag}`)).toMatch(expected);
  expect(await parseOnly(`${name} --version`)).toBe(version);
});

test.for([
  ['cluster up --nodes 3', 'weekend cluster up [options] [nodes]"'],
  ['test --quickly', 'weekend grade --help'],
  ['join', '<invitation> --name <name>"'],
  ['secret', 'weekend secret split|combine"'],
  ['nonsense grade', 'weekend --help'],
  ['-v', version],
] as const)('`%s` prints %s', async ([line, expected]) => {
  expect(await parseOnly(line)).toContain(expected);
});
