import { displayWidth, width } from '@weekend/system/terminal/text';
import { afterEach, expect, test, vi } from 'vitest';
import { printProgress } from './progress.ts';

const ending = ' · 残り約 3 分';
const longLine = 'x'.repeat(width);
const wasTerminal = { stdout: process.stdout.isTTY, stderr: process.stderr.isTTY };

afterEach(() => {
  process.stdout.isTTY = wasTerminal.stdout;
  process.stderr.isTTY = wasTerminal.stderr;
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

function captureProgress(line: string, output: 'terminal' | 'log', end = ending): string {
  vi.stubEnv('WEEKEND_PLAIN', undefined);
  process.stdout.isTTY = output === 'terminal';
  process.stderr.isTTY = output === 'terminal';
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  printProgress(line, end);
  return String(write.mock.lastCall?.[0]).replace('\r\x1b[K', '');
}

test('a line that is too wide for the terminal keeps its remaining time', () => {
  const shown = captureProgress(longLine, 'terminal');
  expect(shown).toMatch(new RegExp(`^x+…${ending}$`));
  expect(displayWidth(shown)).toBe(width);
});

test('an ending that is too wide for the terminal is cut, and leaves room for the line', () => {
  const shown = captureProgress(longLine, 'terminal', ending.repeat(10));
  expect(shown).toMatch(/^x{17}… · 残り/);
  expect(displayWidth(shown)).toBeLessThanOrEqual(width);
});

test('a short line, and a line of a log, are not cut', () => {
  expect(captureProgress('ada', 'terminal')).toBe(`ada${ending}`);
  expect(captureProgress(longLine, 'log')).toBe(`${longLine}${ending}\n`);
});
