/** Runs the commands of the book that need Docker, in the order of the book. Skipped without Docker, except in CI. */
import { execFileSync } from 'node:child_process';
import { findBaseImage } from '@weekend/cluster/docker/base-image';
import { engine } from '@weekend/cluster/docker/engine';
import { findFreePorts } from '@weekend/cluster/ports';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { commandsInBlocks, isDocker, runnableCommands, splitArguments } from './book-commands.ts';
import { TestWorkspace } from './test-workspace.ts';

/** A timeout that is long enough to build an image on a busy machine. */
const longTimeout = { timeout: 600_000, tags: ['docker', 'compose'] };

const compose = [['docker', 'compose'], ['docker-compose']].find((args) => succeeds([...args, 'version']));
const isDockerAvailable = compose !== undefined && succeeds(['docker', 'info']);
const firstPort = await findFreePorts(5, 'test the book');

const sourcesWithCommands = runnableCommands().map((page) => ({
  source: page.source,
  lines: commandsInBlocks(page).filter((line) => line.notRun === undefined && isDocker(line)),
}));

describe.each(sourcesWithCommands.filter(({ lines }) => lines.length > 0))('$source', longTimeout, ({ lines }) => {
  let workspace: TestWorkspace;
  beforeAll(async () => {
    // Chooses a base image that is available here, because the registry with the default image may be unreachable.
    const base = isDockerAvailable ? await findBaseImage(await engine('test the book'), 'test the book') : undefined;
    workspace = new TestWorkspace({
      COMPOSE_PROJECT_NAME: `weekend-book-${process.pid}`,
      ...(base && { WEEKEND_BASE: base.name }),
    });
  }, longTimeout.timeout);
  afterAll(async () => {
    if (isDockerAvailable) await workspace.run([...compose, 'down', '-v', '--rmi', 'local']);
    workspace.remove();
  }, longTimeout.timeout);

  test.for(lines.map(({ text }) => text))('%s', longTimeout, async (line) => {
    const { exitCode, output } = await workspace.run(adaptArguments(splitArguments(line)));
    expect(exitCode, output).toBe(0);
  });
});

/** Adapts a command to this machine: uses free ports, a free subnet and the installed version of Compose. */
function adaptArguments(args: string[]): string[] {
  if (args.includes('generate-compose.ts'))
    return [...args, '--base-port', String(firstPort), '--subnet', `10.${firstPort % 200}.${process.pid % 200}.0/24`];
  return args[1] === 'compose' ? [...(compose ?? []), ...args.slice(2)] : args;
}

function succeeds([program = '', ...args]: readonly string[]): boolean {
  try {
    execFileSync(program, args, { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
}
