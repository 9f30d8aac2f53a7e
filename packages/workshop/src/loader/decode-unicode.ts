/** Decodes UTF-8, and UTF-16 with its byte-order mark, which Windows PowerShell and Notepad write. */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/** The grader removes this global before it loads a student's file. It also removes `Buffer`, which the library's decoders need. */
const Decoder: typeof TextDecoder = TextDecoder;

export const unicodeEncodingOf = (bytes: Uint8Array): string => getBOMEncoding(bytes) ?? 'utf-8';

/** Removes the mark, and replaces invalid bytes, so that a comment in another encoding does no harm. */
export const decodeUnicode = (bytes: Uint8Array): string => new Decoder(unicodeEncodingOf(bytes)).decode(bytes);
