/** Frames on a TCP connection: the length (4 bytes, big-endian), then that many bytes. A frame can be empty. */
import { findTexts } from './packed-message.ts';

const headerBytes = 4;

export class OversizedFrame extends Error {
  override name = 'OversizedFrame';
}

/** Splits a TCP stream into frames. Most frames arrive in one chunk and are not copied. */
export class FrameReader {
  /** The maximum frame size in bytes. Can be changed between two frames. */
  limit: number;
  #parts: Buffer[] = [];
  #partBytes = 0;
  #expectedBytes = headerBytes;

  constructor(limit: number) {
    this.limit = limit;
  }

  /** Whether a part of a frame has arrived, but not all of it. */
  get hasPartialFrame(): boolean {
    return this.#partBytes > 0;
  }

  /**
   * Yields the frames that are complete after this chunk. Throws `OversizedFrame` as soon as the length of a frame is
   * above the limit.
   */
  *frames(chunk: Buffer): Generator<Buffer> {
    const bytes = this.#withBuffered(chunk);
    if (!bytes) return;
    let at = 0;
    while (bytes.length - at >= headerBytes) {
      const length = bytes.readUInt32BE(at);
      if (length > this.limit) throw new OversizedFrame(`a frame has ${length} bytes. Expected: at most ${this.limit}`);
      const end = at + headerBytes + length;
      if (end > bytes.length) {
        this.#expectedBytes = headerBytes + length;
        break;
      }
      yield bytes.subarray(at + headerBytes, end);
      at = end;
    }
    if (at < bytes.length) this.#buffer(bytes.subarray(at));
  }

  /** Returns the stored bytes with this chunk appended, or undefined if the frame is still incomplete. */
  #withBuffered(chunk: Buffer): Buffer | undefined {
    if (this.#partBytes === 0) return chunk;
    this.#buffer(chunk);
    if (this.#partBytes < this.#expectedBytes) return undefined;
    const bytes = Buffer.concat(this.#parts, this.#partBytes);
    this.#parts = [];
    this.#partBytes = 0;
    this.#expectedBytes = headerBytes;
    return bytes;
  }

  #buffer(part: Buffer): void {
    this.#parts.push(part);
    this.#partBytes += part.length;
  }
}

/** Encodes each text as a frame and returns all frames in one buffer, for a single write. */
export function framesOf(texts: readonly string[]): Buffer {
  const lengths = texts.map(byteLengthOf);
  const bytes = Buffer.allocUnsafe(lengths.reduce((sum, length) => sum + headerBytes + length, 0));
  let at = 0;
  texts.forEach((text, i) => {
    at = bytes.writeUInt32BE(lengths[i] as number, at);
    const jsonEnd = findTexts(text);
    at += bytes.write(text.slice(0, jsonEnd), at);
    if (jsonEnd < text.length) at += bytes.write(text.slice(jsonEnd), at, 'latin1');
  });
  return bytes;
}

function byteLengthOf(text: string): number {
  const jsonEnd = findTexts(text);
  return Buffer.byteLength(text.slice(0, jsonEnd)) + text.length - jsonEnd;
}

/** An empty frame: a ping, and also the reply to it. */
export const emptyFrame = Buffer.alloc(headerBytes);
