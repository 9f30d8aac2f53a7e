/** Tests `weekend watch`: every save gets a verdict, with and without a terminal, and no process is left behind. */
import { spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { text as readText } from 'node:stream/consumers';
import { replaceFile } from '@weekend/system/files/atomic-file';
import { root } from '@weekend/system/paths';
import {
  appendToReference,
  referenceText,
  replaceInReference,
  submission,
  unwritten,
} from '@weekend/workshop/testing/submissions';
import { startWeekend } from '@weekend/workshop/testing/weekend';
import { expect, onTestFinished, test } from 'vitest';

const bin = join(root, 'packages', 'cli', 'bin', 'weekend.js');

/** Starts `watch` for a file with this text. `waitForLine` resolves with the output up to the first matching line. */
function startWatch(text: string) {
  const file = submission(text);
  const child = spawn(process.execPath, [bin, 'watch', 'election', '--submission', file, '--lang', 'en'], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, WEEKEND_POLL: '50' },
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const waitForLine = async (expected: RegExp): Promise<string[]> => {
    const received: string[] = [];
    while (!expected.test(received.at(-1) ?? '')) {
      const { value, done } = await lines.next();
      if (done) throw new Error(`Cannot wait for ${expected}: watch has ended after ${JSON.stringify(received)}`);
      received.push(value);
    }
    return received;
  };
  const exitCode = new Promise<number | null>((resolve) => child.once('exit', resolve));
  return { file, until: waitForLine, ended: exitCode, stop: () => child.kill('SIGTERM') };
}

test('grades each save, starts with the milestone that failed last, and continues after a pass', async () => {
  const {
    file,
    until: waitForLine,
    ended: exitCode,
    stop,
  } = startWatch(replaceInReference('message.lastLogIndex >=', 'message.lastLogIndex >'));
  const first = await waitForLine(/points, first verdict/);
  expect(first.find((line) => line.startsWith('✘'))).toMatch(/^✘ up-to-date-log: /);

  replaceFile(file, referenceText);
  const second = await waitForLine(/points, first verdict/);
  expect(second[1]).toBe('✔ up-to-date-log');
  expect(second.at(-1)).toMatch(/^100 of 100 points/);

  stop();
  await exitCode;
});

test('distinguishes output of the code, compiler errors and thrown errors', async () => {
  const { file, until: waitForLine, ended: exitCode, stop } = startWatch(`console.log('hello');\n${unwritten}`);
  const printed = await waitForLine(/points, first verdict/);
  expect(printed).toContain('Your code printed, in one test run after another');
  expect(printed).toContain('  │ hello');

  replaceFile(file, appendToReference('const wrong: number = "text";'));
  expect((await waitForLine(/points, first verdict/)).join('\n')).toMatch(
    /Warnings.*election\.ts:\d+:7\s+Type\s+'string'/s,
  );

  replaceFile(file, replaceInReference('const wasLeader', 'throw new Error("oh");\n    const wasLeader'));
  expect((await waitForLine(/points, first verdict/)).join('\n')).toMatch(
    /✘ newer-term: Your code threw "Error: oh" at election\.ts:\d+/,
  );

  stop();
  await exitCode;
});

test('waits for a missing file', async () => {
  const { file, until: waitForLine, stop, ended: exitCode } = startWatch(unwritten);
  await waitForLine(/points, first verdict/);
  rmSync(file);
  await waitForLine(/does not exist/);
  replaceFile(file, `console.log('back');\n${unwritten}`);
  expect(await waitForLine(/points, first verdict/)).toContain('  │ back');
  stop();
  await exitCode;
});

test.each([
  [['watch', 'elections'], /stage "elections" does not exist \(did you mean "election"\?\)/],
  [['watch', '--submission', 'x.ts'], /the stage is missing/],
  [['watch', 'election', '--submission', 'none.ts'], /none\.ts does not exist/],
])('%j is refused in one sentence', async (words, sentence) => {
  const { code, stderr } = await startWeekend(words, process.env);
  expect([code, stderr]).toEqual([2, expect.stringMatching(sentence)]);
});

test('refuses a WEEKEND_POLL that is not a number', async () => {
  const { code, stderr } = await startWeekend(['watch', 'election'], { ...process.env, WEEKEND_POLL: 'fast' });
  expect([code, stderr]).toEqual([2, expect.stringContaining('WEEKEND_POLL is "fast"')]);
});

test('grades in spite of a mistake in course.yaml, and names the mistake', async () => {
  const folder = dirname(submission('stages: [elektion]', 'course.yaml'));
  const words = ['watch', 'election', '--submission', submission(unwritten), '--lang', 'en'];
  const child = spawn(process.execPath, [bin, ...words], { cwd: folder, stdio: ['ignore', 'pipe', 'pipe'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  const errors = readText(child.stderr);
  for await (const line of createInterface({ input: child.stdout })) if (/first verdict/.test(line)) child.kill();
  expect(await errors).toMatch(/course\.yaml, line 1: "elektion" is unknown/);
});
