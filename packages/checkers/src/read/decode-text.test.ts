import { expect, test } from 'vitest';
import { decodeText } from './decode-text.ts';
import { detectLog } from './log.ts';

const utf16 = (text: string, isBigEndian: boolean): number[] =>
  [...text].flatMap((letter) => {
    const code = letter.charCodeAt(0);
    return isBigEndian ? [code >> 8, code & 255] : [code & 255, code >> 8];
  });

test.each([
  ['UTF-8', [0x7b, 0xc3, 0xa9, 0x7d]],
  ['UTF-8 with a byte-order mark', [0xef, 0xbb, 0xbf, 0x7b, 0xc3, 0xa9, 0x7d]],
  ['UTF-16LE with a byte-order mark', [0xff, 0xfe, ...utf16('{é}', false)]],
  ['UTF-16BE with a byte-order mark', [0xfe, 0xff, ...utf16('{é}', true)]],
])('%s is decoded', (_name, bytes) => {
  expect(decodeText(Uint8Array.from(bytes))).toBe('{é}');
});

test.each([
  ['gzip', [0x1f, 0x8b, 8], 'Expected: an uncompressed text file'],
  ['half a character of UTF-16', [0xff, 0xfe, 0x0a, 0, 0x7b], 'Line 2 of the file is not UTF-16LE'],
  ['a code page', [0x7b, 0x0a, 0x0a, 0xe9, 0x7d], 'Line 3 of the file is not UTF-8'],
])('%s is refused, and the error names the line', (_name, bytes, message) => {
  expect(() => decodeText(Uint8Array.from(bytes))).toThrow(message);
});

test('an empty file is an empty text', () => {
  expect(decodeText(new Uint8Array())).toBe('');
});

test.each([false, true])('a history in UTF-16 without a mark is refused (big-endian: %s)', (isBigEndian) => {
  for (const text of ['0 :invoke :write 1', '{"process":0,"type":"invoke","f":"read"}'])
    expect(() => detectLog(decodeText(Uint8Array.from(utf16(text, isBigEndian))))).toThrow(SyntaxError);
});
