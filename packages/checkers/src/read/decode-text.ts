/** Decodes the bytes of a text file: UTF-8, or UTF-16 with a byte-order mark. */
import { texts } from '../texts/texts.ts';

/**
 * Declares the part of `TextDecoder` that is used here, because the checkers are compiled without the types of Node and browsers.
 */
declare const TextDecoder: new (encoding: string, options: { fatal: boolean }) => { decode(bytes: Uint8Array): string };

const encodingsByMark: Partial<Record<string, string>> = { '255,254': 'UTF-16LE', '254,255': 'UTF-16BE' };

/** Decodes a file. Throws a SyntaxError for invalid bytes, because replacing them could make two values equal. */
export function decodeText(bytes: Uint8Array): string {
  const encoding = encodingsByMark[bytes.subarray(0, 2).join()] ?? 'UTF-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    const text = new TextDecoder(encoding, { fatal: false }).decode(bytes);
    const line = text.slice(0, text.indexOf('\ufffd')).split('\n').length;
    throw new SyntaxError(texts.invalidLine(line, encoding));
  }
}
