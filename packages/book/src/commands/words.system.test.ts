/** Checks every command in the book without running it: the program, its subcommands and its flags must exist. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { pages } from '../pages.ts';
import { root } from '../paths.ts';
import { commandsInBlocks, commandsInSentence, splitArguments } from './book-commands.ts';
import { findUsageError } from './help.ts';

const sourcesWithCommands = pages().map((page) => ({
  source: page.source,
  lines: [...commandsInBlocks(page), ...commandsInSentence(page)].map(({ text }) => text),
}));

describe.each(sourcesWithCommands.filter(({ lines }) => lines.length > 0))('$source', ({ lines }) => {
  test.each([...new Set(lines)])('%s', { timeout: 60_000 }, (line) => {
    expect(findError(line)).toBeUndefined();
  });
});

test('an unknown command is found', () => {
  expect(findError('npx weekend grad election')).toContain('does not accept');
  expect(findError('npx weekend grade elections')).toContain('the stage elections does not exist');
  expect(findError('npx weekend grade election --quickly')).toContain('no flag');
  expect(findError('npx weekend cluster kill')).toContain('needs at least 1');
  expect(findError('npm run everything')).toContain('no script');
  expect(findError('npm --prefix exercises/01-concurrency run slow-down')).toContain('no script');
  expect(findError('npx tsx generate-decompose.ts 5')).toContain('generate-decompose.ts does not exist');
  // If pnpm is not installed, `npx pnpm` asks whether to install it, and fails without a terminal.
  expect(findError('npx pnpm book build')).toContain('is not a known command');
});

/** Programs outside the repository that the book uses. */
const otherPrograms = new Set(['curl', 'serf']);

function findError(line: string): string | undefined {
  const [program = '', first = '', ...rest] = splitArguments(line);
  switch (`${program} ${first}`) {
    case 'npx weekend':
    case 'pnpm weekend':
      return findUsageError(rest);
    case 'npx tsx':
      return file(rest[0] ?? '');
    case 'npm run':
      return script(rest[0] ?? '');
    case 'npm --prefix':
      return script(rest[2] ?? '', rest[0]);
    case 'docker compose':
      return undefined;
    default:
      if (program === 'npm') return script(first);
      // `npx --package=FILE` runs a program from a package file that `npm run release` creates. Without this file, the
      // program cannot be checked.
      if (program === 'npx' && first.startsWith('--package=')) return undefined;
      return otherPrograms.has(program) ? undefined : `${program} ${first} is not a known command`;
  }
}

/** Returns a problem if the file does not exist. Readers create `try.ts` themselves, so it is always accepted. */
function file(path: string): string | undefined {
  return existsSync(join(root, path)) || path.endsWith('/try.ts') ? undefined : `${path} does not exist`;
}

function script(name: string, folder = '.'): string | undefined {
  const { scripts } = JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8'));
  return name in scripts ? undefined : `${join(folder, 'package.json')} has no script ${name}`;
}
