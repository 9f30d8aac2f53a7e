/** Decodes a teacher's text file. A file in a local code page is refused, because its bytes can mean several texts. */
import { isUtf8 } from 'node:buffer';
import { decodeUnicode } from '../loader/decode-unicode.ts';

/** Returns the text with `\n` between its lines. Throws the error for the first line that is not Unicode. */
export function decodeLines(bytes: Uint8Array, errorAt: (line: number) => Error): string {
  const lines = decodeUnicode(bytes).split(/\r*\n|\r/);
  // The decoder writes U+FFFD for invalid bytes, but a valid file can contain it too. UTF-16 without its mark gives U+0000.
  const isValid = isUtf8(bytes);
  const index = lines.findIndex((line) => line.includes('\0') || (!isValid && line.includes('\ufffd')));
  if (index >= 0) throw errorAt(index + 1);
  return lines.join('\n');
}
