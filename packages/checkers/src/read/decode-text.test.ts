import { expect, test } from 'vitest';
import { decodeText } from './decode-text.ts';

const utf16 = (text: string, isBigEndian: boolean): number[] =>
  [...text].flatMap((letter) => {
    const code = letter.charCodeAt(0);
    return isBigEndian ? [code >> 8, code & 255] : [code & 255, code >> 8];
  });

test.each([
  ['UTF-8', [0x7b, 0xc3, 0xa9, 0x7d]],
  ['UTF-8 with a byte-order mark', [0xef, 0xbb, 0xbf, 0x7b, 0xc3, 0xa9, 0x7d]],
  ['UTF-16LE', utf16('{é}', false)],
  ['UTF-16LE with a byte-order mark', [0xff, 0xfe, ...utf16('{é}', false)]],
  ['UTF-16BE', utf16('{é}', true)],
  ['UTF-16BE with a byte-order mark', [0xfe, 0xff, ...utf16('{é}', true)]],
])('%s is decoded', (_name, bytes) => {
  expect(decodeText(Uint8Array.from(bytes))).toBe('{é}');
});

test.each([
  ['UTF-32', [0xff, 0xfe, 0, 0, 0x7b, 0, 0, 0], 'encoded in UTF-32'],
  ['UTF-32 without a mark', [0x7b, 0, 0, 0], 'encoded in UTF-32'],
  ['gzip', [0x1f, 0x8b, 8], 'compressed with gzip'],
  ['a code page', [0x7b, 0x0a, 0x0a, 0xe9, 0x7d], 'Line 3 of the file is not UTF-8'],
])('%s is refused, and the error names the format', (_name, bytes, message) => {
  expect(() => decodeText(Uint8Array.from(bytes))).toThrow(message);
});

test('an empty file is an empty text', () => {
  expect(decodeText(new Uint8Array())).toBe('');
});
