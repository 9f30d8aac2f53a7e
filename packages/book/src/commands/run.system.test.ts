/** Runs every command of the book, page by page, and checks its effect. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findFreePorts } from '@weekend/cluster/ports';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findCodeBlocks } from '../code-blocks.ts';
import { pages, readPage } from '../pages.ts';
import { commandsInBlocks, isDocker, runnableCommands, splitArguments } from './book-commands.ts';
import { TestWorkspace } from './test-workspace.ts';

/** A timeout that is long enough for elections on a busy machine. */
const longTimeout = { timeout: 300_000 };

/** The clusters of the tests use free ports, because another program may use the default ports. */
const firstPort = await findFreePorts(5, 'test the book');

const sourcesWithCommands = runnableCommands().map((page) => ({
  source: page.source,
  page,
  lines: commandsInBlocks(page).filter(isRunnable),
}));

describe.each(sourcesWithCommands.filter(({ lines }) => lines.length > 0))(
  '$source',
  longTimeout,
  ({ page, lines }) => {
    let workspace: TestWorkspace;
    beforeAll(() => {
      workspace = new TestWorkspace();
      prepare(workspace, findCodeBlocks(readPage(page)).find(({ language }) => language === 'ts')?.code ?? '');
    });
    afterAll(async () => {
      await workspace.run(['npx', 'weekend', 'cluster', 'down']);
      workspace.remove();
    }, longTimeout.timeout);

    test.each(lines.map(({ text }) => text))('%s', longTimeout, async (line) => {
      const { exitCode, output } = await workspace.run(withPort(splitArguments(line)));
      expect(exitCode, output).toBe(0);
    });
  },
);

test('every command that is not run has a reason', () => {
  const withoutReason = pages().flatMap((page) =>
    commandsInBlocks(page).filter(({ notRun }) => notRun !== undefined && notRun.length < 8),
  );
  expect(withoutReason).toEqual([]);
});

function isRunnable(line: { notRun: string | undefined; text: string; source: string }): boolean {
  return line.notRun === undefined && !isDocker(line);
}

/** Creates the files that readers have when they run the commands: their own code, and the submissions of a class. */
function prepare({ folder }: TestWorkspace, source: string): void {
  for (const stage of ['01-concurrency', '02-consistency'])
    writeFileSync(join(folder, 'exercises', stage, 'try.ts'), source);
  const submittedFile = join(folder, 'submissions/anna/exercises/03-election/election.ts');
  mkdirSync(dirname(submittedFile), { recursive: true });
  cpSync(join(folder, 'solutions/03-election/election.ts'), submittedFile);
}

const withPort = (args: string[]): string[] =>
  args.includes('up') ? [...args, '--base-port', String(firstPort), '--json'] : args;
