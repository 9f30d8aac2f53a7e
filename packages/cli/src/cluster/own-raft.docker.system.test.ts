/** Runs the commands of step 9 of stage 99 with Docker Compose, on the volumes that the README's demo has left. */

import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findStage } from '@weekend/workshop/stages';
import { readTask } from '@weekend/workshop/task';
import { expect, onTestFinished, test } from 'vitest';
import { startWorkspace } from '../../testing/cluster-workspace.ts';
import { prepareForCompose } from '../../testing/prepare-for-compose.ts';

const options = { timeout: 900_000, tags: ['docker', 'compose'] };

function readCommands(): string[] {
  const markdown = readTask(findStage('own-raft'), 'en').steps.find(({ number }) => number === 9)?.markdown ?? '';
  return markdown.replaceAll(/\\\n */g, '').match(/^(npx|docker|curl) .*/gm) ?? [];
}

/** Copies the repository with this file of the solutions as the student's. `run` gives the generator free ports and addresses. */
async function startStudent(solution: string) {
  const { folder, env, basePort } = await startWorkspace({ DOCKER_HOST: process.env.DOCKER_HOST });
  prepareForCompose(folder);
  const text = readFileSync(join(folder, 'solutions/99-own-raft', solution), 'utf8');
  // The variants import only types, which Node.js removes.
  writeFileSync(join(folder, 'exercises/99-own-raft/own-raft.ts'), text.replace('../own-raft.ts', './own-raft.ts'));

  const subnet = `10.${basePort % 200}.${Math.floor(basePort / 200) % 200}.0/24`;
  function run(command: string): Promise<{ code: number; output: string }> {
    const line = command
      .replace('npx weekend', 'node packages/cli/bin/weekend.js')
      .replace(/npx tsx (generate-compose.*)/, `node $1 --use-docker --base-port ${basePort} --subnet ${subnet}`);
    return new Promise((resolve) =>
      execFile('sh', ['-c', line], { cwd: folder, env }, (error, stdout, stderr) =>
        resolve({ code: Number(error?.code ?? 0), output: command.startsWith('curl') ? stdout : stdout + stderr }),
      ),
    );
  }
  async function succeed(command: string): Promise<string> {
    const { code, output } = await run(command);
    expect(code, `${command}\n${output}`).toBe(0);
    return output;
  }
  onTestFinished(async () => {
    await run('npx weekend cluster heal');
    await run('docker compose down -v --rmi all');
  }, 300_000);
  return { run, succeed, basePort };
}

test.for(['own-raft.ts', 'variants/forwards-at-the-limits.ts'])('step 9 works with %s', options, async (solution) => {
  const { run, succeed, basePort } = await startStudent(solution);
  const [generate = '', up = '', partition = '', status = '', ...rest] = readCommands();
  await succeed(generate);
  await succeed(up);
  const leader = Number(/node(\d)/.exec(await succeed(partition))?.[1]);
  const ports = { OLD_PORT: basePort + leader - 1, PORT: basePort + (leader % 5) };
  expect((await run(status)).output).toContain(`127.0.0.1:${ports.OLD_PORT}`);

  const outputs: string[] = [];
  for (const command of rest)
    outputs.push(await succeed(command.replace(/\w*PORT/, (name) => String(ports[name as keyof typeof ports]))));
  const [two, three, _heal, value] = outputs;
  expect(two).toContain('Cannot tell whether the put of "greeting" was done');
  expect(three).toBe('true');
  expect(['three', 'two']).toContain(value);
  expect(await succeed('docker compose ps --all --quiet')).toBe('');
});

test('the store and an own Raft refuse each other’s volumes, which keep their keys', options, async () => {
  const { run, succeed, basePort } = await startStudent('own-raft.ts');
  const store = 'npx tsx generate-compose.ts 1 --force';
  const own = `${store} --protocol exercises/99-own-raft/own-raft.ts`;
  const up = 'docker compose up --build --wait';
  const url = `http://127.0.0.1:${basePort}/v1/kv/greeting`;

  for (const [first, second] of [
    [store, own],
    [own, store],
  ] as const) {
    await succeed(first);
    await succeed(up);
    expect(await succeed(`curl -X PUT -d hello ${url}`)).toBe('true');

    expect(await succeed(second)).toContain('"docker compose down -v --remove-orphans"');
    expect((await run(up)).code).not.toBe(0);
    expect(await succeed('docker compose logs')).toMatch(/Cannot use the data folder .*"docker compose down -v"/);
    const { code, output } = await run('npx weekend cluster status');
    expect([code, output.match(/Cannot use the data folder|down -v|Continue with|your code/g)]).toEqual([
      1,
      ['Cannot use the data folder', 'down -v'],
    ]);

    await succeed(first);
    await succeed(up);
    expect(await succeed(`curl "${url}?raw"`)).toBe('hello');
    await succeed('docker compose down -v');
  }
});
