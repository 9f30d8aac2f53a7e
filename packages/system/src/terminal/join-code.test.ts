import { expect, test } from 'vitest';
import { generateCode, normalizeCode, parseCode } from './join-code.ts';

test('accepts a code in lower case, with spaces and without dashes', () => {
  const code = generateCode(12);
  expect(code).toMatch(/^[2-9A-Z]{4}-[2-9A-Z]{4}-[2-9A-Z]{4}$/);
  for (const typed of [code, code.toLowerCase(), ` ${code.replaceAll('-', ' ')} `, normalizeCode(code)])
    expect(parseCode(typed, 12)).toBe(code);
});

test('refuses codes that are too short or contain ambiguous characters', () => {
  expect(parseCode('K7QX-M2W', 8)).toBeUndefined();
  for (const taken of ['0', 'O', '1', 'I', 'L', 'U']) expect(parseCode(`K7QX-M2W${taken}`, 8)).toBeUndefined();
});

test('all generated codes are different', () => {
  expect(new Set(Array.from({ length: 50 }, () => generateCode(8))).size).toBe(50);
});
