/** Decodes texts whose encoding nothing states: the files of spreadsheets, and the names in zip archives. */
import { legacyHookDecode } from '@exodus/bytes/encoding.js';
import { detect } from 'jschardet';

const eastAsianEncodings: readonly string[] = ['cp932', 'cp949', 'gb18030', 'big5'];
const windowsEncodings: readonly string[] = [0, 1, 2, 3, 4, 5, 6, 7].map((digit) => `windows-125${digit}`);

export const spreadsheetEncodings: readonly string[] = ['utf-8', 'utf-16', ...eastAsianEncodings, ...windowsEncodings];
export const zipEncodings: readonly string[] = ['cp437', 'cp866', ...eastAsianEncodings];

/** The two libraries name these encodings differently. */
const labels: Readonly<Record<string, string>> = { CP932: 'Shift_JIS', CP949: 'EUC-KR' };

/** Returns the most likely of the encodings, or `undefined` if the bytes are no text. */
export function detectEncoding(bytes: Uint8Array, encodings: readonly string[]): string | undefined {
  const { encoding } = detect(bytes, { detectEncodings: [...encodings] });
  return encoding === null ? undefined : (labels[encoding] ?? encoding);
}

/** A byte-order mark takes precedence over `encoding`. The default is UTF-8. */
export const decodeBytes: (bytes: Uint8Array, encoding?: string) => string = legacyHookDecode;
