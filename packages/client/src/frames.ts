/** Frames on a TCP connection: the length (4 bytes, big-endian), then that many bytes. A frame can be empty. */

export const headerBytes = 4;

export class OversizedFrame extends Error {
  override name = 'OversizedFrame';
}

/** Splits a TCP stream into frames. Most frames arrive in one chunk and are not copied. */
export class FrameReader {
  /** The maximum frame size in bytes. Can be changed between two frames. */
  limit: number;
  #chunks: Buffer[] = [];
  #bufferedBytes = 0;
  #expectedBytes = headerBytes;

  constructor(limit: number) {
    this.limit = limit;
  }

  /** Whether a part of a frame has arrived, but not all of it. */
  get hasPartialFrame(): boolean {
    return this.#bufferedBytes > 0;
  }

  /**
   * Returns the frames that this chunk completes. Throws `OversizedFrame` as soon as a frame announces a length above the limit.
   */
  *frames(chunk: Buffer): Generator<Buffer> {
    const bytes = this.#withBuffered(chunk);
    if (!bytes) return;
    let offset = 0;
    while (bytes.length - offset >= headerBytes) {
      const length = bytes.readUInt32BE(offset);
      if (length > this.limit) throw new OversizedFrame(`a frame has ${length} bytes. Expected: at most ${this.limit}`);
      const end = offset + headerBytes + length;
      if (end > bytes.length) {
        this.#expectedBytes = headerBytes + length;
        break;
      }
      yield bytes.subarray(offset + headerBytes, end);
      offset = end;
    }
    if (offset < bytes.length) this.#buffer(bytes.subarray(offset));
  }

  /** Returns the stored bytes with this chunk, or undefined if the frame is still incomplete. */
  #withBuffered(chunk: Buffer): Buffer | undefined {
    if (this.#bufferedBytes === 0) return chunk;
    this.#buffer(chunk);
    if (this.#bufferedBytes < this.#expectedBytes) return undefined;
    const bytes = Buffer.concat(this.#chunks, this.#bufferedBytes);
    this.#chunks = [];
    this.#bufferedBytes = 0;
    this.#expectedBytes = headerBytes;
    return bytes;
  }

  #buffer(part: Buffer): void {
    this.#chunks.push(part);
    this.#bufferedBytes += part.length;
  }
}

export function frameOf(text: string): Buffer {
  const length = Buffer.byteLength(text);
  const bytes = Buffer.allocUnsafe(headerBytes + length);
  bytes.writeUInt32BE(length);
  bytes.write(text, headerBytes);
  return bytes;
}
