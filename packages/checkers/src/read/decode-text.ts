/** Decodes the bytes of a text file: UTF-8 and UTF-16, with or without a byte-order mark. */
import { texts } from '../texts/texts.ts';

/**
 * Declares the part of `TextDecoder` that is used here, because the checkers are compiled without the types of Node and browsers.
 */
declare const TextDecoder: new (encoding: string, options: { fatal: boolean }) => { decode(bytes: Uint8Array): string };

/** Decodes a file. Throws a SyntaxError that names the encoding, or the first line that is not UTF-8. */
export function decodeText(bytes: Uint8Array): string {
  const other = signatures.find(({ starts }) => starts.some((start) => startsWith(bytes, start)));
  if (other !== undefined) throw new SyntaxError(texts.wrongEncoding(other.format));
  const encoding = utf16Encoding(bytes) ?? 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    if (encoding === 'utf-8') throw new SyntaxError(texts.invalidLine(firstInvalidLine(bytes)));
    throw new SyntaxError(texts.invalidEnd(encoding.toUpperCase()));
  }
}

/** The first bytes of other file formats. UTF-32 comes first, because its byte-order mark starts like the one of UTF-16. */
const signatures: readonly { format: string; starts: readonly (readonly (number | undefined)[])[] }[] = [
  {
    format: 'UTF-32',
    starts: [
      [0xff, 0xfe, 0, 0],
      [0, 0, 0xfe, 0xff],
      [undefined, 0, 0, 0],
      [0, 0, 0, undefined],
    ],
  },
  { format: 'gzip', starts: [[0x1f, 0x8b]] },
  { format: 'zstd', starts: [[0x28, 0xb5, 0x2f, 0xfd]] },
  { format: 'xz', starts: [[0xfd, 0x37, 0x7a, 0x58, 0x5a]] },
  { format: 'ZIP', starts: [[0x50, 0x4b, 3, 4]] },
];

function startsWith(bytes: Uint8Array, start: readonly (number | undefined)[]): boolean {
  return bytes.length >= start.length && start.every((byte, at) => byte === undefined || byte === bytes[at]);
}

/** Detects UTF-16. The first character of a history is an ASCII character, so one of its two bytes is zero. */
function utf16Encoding([first, second]: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0) ? 'utf-16be' : undefined;
}

function firstInvalidLine(bytes: Uint8Array): number {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let line = 1;
  for (let start = 0; ; line++) {
    const end = bytes.indexOf(0x0a, start);
    try {
      decoder.decode(bytes.subarray(start, end < 0 ? bytes.length : end));
    } catch {
      return line;
    }
    if (end < 0) return line;
    start = end + 1;
  }
}
