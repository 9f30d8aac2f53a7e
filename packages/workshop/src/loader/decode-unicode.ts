/** Decodes a student's file. Windows PowerShell and Notepad can write UTF-16, which Node.js would read as UTF-8. */

/** The grader removes this global before it loads a student's file. */
const Decoder = TextDecoder;

export const decodeUnicode = (bytes: Uint8Array): string => new Decoder(utf16Of(bytes)).decode(bytes);

/** Returns the byte order if the text is in UTF-16. */
export function utf16Of(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  // Code is mostly ASCII, so the zeros of UTF-16 show the byte order, even without a byte-order mark.
  const firstZero = bytes.subarray(0, 1_000).indexOf(0);
  if (firstZero < 0) return undefined;
  return firstZero % 2 === 1 ? 'utf-16le' : 'utf-16be';
}
