/** Tests the limit of a log with real processes, and that readers continue across a cut. */
import {
  appendFileSync,
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, onTestFinished, test } from 'vitest';
import type { LogPart } from '../running-cluster.ts';
import { ControlledProcess, waitFor } from './controlled-process.ts';
import { followLogFile, readLogFile } from './log-file.ts';
import { logHook } from './node-options.ts';

/** Runs a program to its end. `line(n)` has 10 kB with its line break. */
async function run(folder: string, program: string): Promise<void> {
  const controlled = new ControlledProcess(folder);
  onTestFinished(() => controlled.kill());
  const prelude = `import * as fs from 'node:fs'; const line = (n) => String(n).padEnd(9999) + '\\n';`;
  const args = [`--import=${logHook}`, '--input-type=module', '-e', `${prelude} ${program}`];
  const log = openSync(join(folder, 'log'), 'a');
  await controlled.start(args, { cwd: folder, stdio: ['ignore', log, log] }).finally(() => closeSync(log));
  await waitFor(() => controlled.state() === 'stopped', Number.POSITIVE_INFINITY);
}

const read = async (folder: string, part: LogPart = 'all'): Promise<string> =>
  (await Readable.from(readLogFile(join(folder, 'log'), part)).toArray()).join('');

const sizeOf = (folder: string): number =>
  readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0);

const numbersIn = (text: string): number[] => text.trimEnd().split('\n').map(Number);
const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, i) => from + i);
const print = (from: number, to: number): string => `for (let n = ${from}; n < ${to}; n++) fs.writeSync(1, line(n));`;

test.each([
  'console.log(line(n).slice(0, -1))',
  'process.stderr.write(line(n))',
  'fs.writeSync(1, line(n))',
  'fs.writevSync(2, [Buffer.from(line(n))])',
  'fs.appendFileSync(1, line(n))',
])('a loop with %s keeps only the last lines', async (statement) => {
  const folder = temporaryFolder();
  // No timer runs before the exit.
  await run(folder, `for (let n = 0; n < 2050; n++) ${statement}; process.exit();`);
  expect(numbersIn(await read(folder))).toEqual(range(1000, 2050));
  expect(numbersIn(await read(folder, 'end'))).toEqual(range(1950, 2050));
});

test('the output of another program is cut too', async () => {
  const folder = temporaryFolder();
  await run(
    folder,
    `import { execFileSync } from 'node:child_process';
    execFileSync(process.execPath, ['-e', "fs.writeFileSync(1, 'last'.padStart(30e6))"], { stdio: 'inherit' });
    const timer = setInterval(() => fs.existsSync('log.1') && clearInterval(timer), 10);`,
  );
  expect(sizeOf(folder)).toBe(11e6);
  expect((await read(folder, 'end')).slice(-4)).toBe('last');
});

test('a small log stays whole, and a large one of an earlier run keeps its end', async () => {
  const folder = temporaryFolder();
  await run(folder, print(0, 999));
  expect([numbersIn(await read(folder)), existsSync(join(folder, 'log.1'))]).toEqual([range(0, 999), false]);

  appendFileSync(join(folder, 'log'), 'old\n'.repeat(5e6));
  await run(folder, `console.log('new');`);
  expect([sizeOf(folder), (await read(folder, 'end')).slice(-8)]).toEqual([11e6, 'old\nnew\n']);
});

test('the process continues within the limit if the second file cannot be written', async () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'log.new'));
  writeFileSync(join(folder, 'log.1'), '');
  await run(folder, print(0, 1002));
  expect(numbersIn(readFileSync(join(folder, 'log'), 'utf8'))).toEqual([1000, 1001]);
});

test('a follower gets each line once, also if the log is longer after a cut than before', async () => {
  const folder = temporaryFolder();
  const stop = new AbortController();
  const laterRuns = new Map([
    [10, print(10, 1500)],
    [1500, print(1500, 2001)],
  ]);
  const numbers: number[] = [];
  await run(folder, print(0, 10));

  const write = async (text: string): Promise<void> => {
    numbers.push(...numbersIn(text));
    const program = laterRuns.get(numbers.length);
    if (program) await run(folder, program);
    if (numbers.at(-1) === 2000) stop.abort();
  };
  await followLogFile(join(folder, 'log'), write, stop.signal);
  expect(numbers).toEqual(range(0, 2001));
});
