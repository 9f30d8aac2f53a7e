/** Tests wrapping and alignment in 80 columns. */
import { expect, test } from 'vitest';
import { alignRight, fitLine, stripControlCharacters, wrapText } from './text.ts';

const columns = (line: string): number => [...line].length;

test('wraps a long text between words and indents the following lines', () => {
  const lines = wrapText('word '.repeat(30), '  ✘ ');
  expect(lines.length).toBe(2);
  expect(lines[0]).toMatch(/^ {2}✘ word word/);
  expect(lines[1]).toMatch(/^ {4}word/);
  expect(Math.max(...lines.map(columns))).toBeLessThanOrEqual(80);
});

test('breaks a word that is longer than a line', () => {
  const lines = wrapText(`a ${'x'.repeat(100)}`, '     1  ');
  expect(lines.length).toBe(3);
  expect(Math.max(...lines.map(columns))).toBeLessThanOrEqual(80);
});

test('ignores colours when it measures the width', () => {
  const red = '\u001b[31mword\u001b[39m ';
  expect(wrapText(red.repeat(16).trim())).toHaveLength(1);
});

test('aligns the second text to the right edge, even if the first one is wrapped', () => {
  for (const text of ['short', 'word '.repeat(30).trim()]) {
    const [first, ...rest] = alignRight(text, '  ', '10 of 10');
    expect(first).toMatch(/ {2}10 of 10$/);
    expect(columns(first ?? '')).toBe(80);
    for (const line of rest) expect(columns(line)).toBeLessThanOrEqual(80);
  }
});

test('marks a truncated text with an ellipsis', () => {
  expect(fitLine('x'.repeat(100))).toBe(`${'x'.repeat(79)}…`);
  expect(fitLine('two\nlines')).toBe('two lines');
});

test('removes control characters from the output of a submission', () => {
  expect(stripControlCharacters('\u001b[2Ja\rb\u0007\tc\n')).toBe('ab\tc\n');
});
