import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, onTestFinished, test } from 'vitest';
import { ControlledProcess } from './controlled-process.ts';
import { signalledProcess } from './processes.ts';

/** Starts a program, and returns its process as a later command finds it. */
async function start(program: string): Promise<{ found: ControlledProcess; folder: string }> {
  const folder = temporaryFolder();
  await new ControlledProcess(folder).start(['-e', program], { cwd: folder, stdio: 'inherit' });
  const found = new ControlledProcess(folder);
  onTestFinished(() => found.kill());
  return { found, folder };
}

test('stops a process that is stuck in an endless loop', async () => {
  const { found } = await start('for (const end = Date.now() + 60_000; Date.now() < end; );');
  expect(found.state()).toBe('running');
  await found.stop();
  expect(found.state()).toBe('stopped');
});

test('a paused process runs no timer, and a stopped one runs its shutdown handler', async () => {
  const { found, folder } = await start(`
    setInterval(() => fs.appendFileSync('ticks', '.'), 1);
    fs.writeFileSync('ticks', '');
    process.on('SIGTERM', () => process.exit(fs.writeFileSync('clean', '')));`);
  const ticks = (): number => readFileSync(join(folder, 'ticks')).length;
  await expect.poll(ticks, { timeout: 20_000 }).toBeGreaterThan(0);
  await found.pause();
  const before = ticks();
  await start('');
  expect([found.state(), ticks()]).toEqual(['paused', before]);
  await found.resume();
  await found.stop();
  expect(existsSync(join(folder, 'clean'))).toBe(true);
});

test('a process without the lock gets signals only if its command line matches', async () => {
  const folder = temporaryFolder();
  const other = spawn(process.execPath, ['-e', 'console.log(); process.stdin.resume()', folder]);
  onTestFinished(() => void other.kill('SIGKILL'));
  const exit = once(other, 'exit');
  // The command line is empty while the system loads the program.
  await once(other.stdout, 'data');
  writeFileSync(join(folder, `${other.pid}.lock`), '');
  await new ControlledProcess(folder).kill();
  await signalledProcess(other.pid as number, 'another command').kill();

  const released = signalledProcess(other.pid as number, folder);
  await released.pause();
  expect(released.state()).toBe('paused');
  await released.resume();
  await released.stop();
  expect(await exit).toEqual([null, 'SIGTERM']);
});
