/**
 * Sends JSON documents between judge and sandbox over two pipes, each preceded by its length. Both sides block while they wait,
 * so a remote call returns like a local one.
 */
import { Buffer } from 'node:buffer';
import { readSync, writeSync } from 'node:fs';
import { maxMessageBytes } from '@weekend/runner/isolation/sandbox-limits';

const headerBytes = 4;
// The original built-in functions, saved before the student's code loads, because that code could replace them.
const { parse, stringify } = JSON;
const { wait } = Atomics;
const waitArray = new Int32Array(new SharedArrayBuffer(4));

/** A document is longer than `maxMessageBytes`. Thrown before any part of it is sent or read. */
export class MessageTooLong extends Error {
  override name = 'MessageTooLong';
}

export class JsonChannel {
  readonly #from: number;
  readonly #to: number;
  #inputBuffer = Buffer.allocUnsafe(2 ** 16);
  #outputBuffer = Buffer.allocUnsafe(2 ** 16);
  /** The received but unread bytes are between `#inputStart` and `#inputEnd`. */
  #inputStart = 0;
  #inputEnd = 0;

  /** `from` and `to` are file descriptors. They may be the same. */
  constructor(from: number, to: number) {
    this.#from = from;
    this.#to = to;
  }

  /** Sends a document. If the other side has ended, the next `receive` reports that. */
  send(document: unknown): void {
    const text = stringify(document);
    // A character takes at most three bytes.
    if (text.length * 3 + headerBytes > this.#outputBuffer.length) {
      if (Buffer.byteLength(text) > maxMessageBytes)
        throw new MessageTooLong(
          `The message has ${text.length} characters. Expected: at most ${maxMessageBytes} bytes`,
        );
      this.#outputBuffer = Buffer.allocUnsafe(text.length * 3 + headerBytes);
    }
    const bytes = this.#outputBuffer.write(text, headerBytes);
    this.#outputBuffer.writeUInt32BE(bytes);
    for (let sentBytes = 0; sentBytes < bytes + headerBytes;) {
      const written = transfer(() =>
        writeSync(this.#to, this.#outputBuffer, sentBytes, bytes + headerBytes - sentBytes),
      );
      if (written === 0) return;
      sentBytes += written;
    }
  }

  /** Returns the next document, or `undefined` if the other side has ended. Throws if the document is invalid. */
  receive(): unknown {
    if (!this.#readAtLeast(headerBytes)) return undefined;
    const bytes = this.#inputBuffer.readUInt32BE(this.#inputStart);
    if (bytes > maxMessageBytes)
      throw new MessageTooLong(`The message has ${bytes} bytes. Expected: at most ${maxMessageBytes}`);
    if (!this.#readAtLeast(headerBytes + bytes)) return undefined;
    const from = this.#inputStart + headerBytes;
    this.#inputStart = from + bytes;
    return parse(this.#inputBuffer.toString('utf8', from, this.#inputStart));
  }

  /** Waits until this number of bytes is available. Returns false if the other side ended before. */
  #readAtLeast(bytes: number): boolean {
    while (this.#inputEnd - this.#inputStart < bytes) {
      this.#ensureCapacity(bytes);
      const read = transfer(() =>
        readSync(this.#from, this.#inputBuffer, this.#inputEnd, this.#inputBuffer.length - this.#inputEnd, null),
      );
      if (read === 0) return false;
      this.#inputEnd += read;
    }
    return true;
  }

  #ensureCapacity(bytes: number): void {
    if (this.#inputStart === this.#inputEnd) {
      this.#inputStart = 0;
      this.#inputEnd = 0;
    }
    if (this.#inputStart + bytes <= this.#inputBuffer.length && this.#inputEnd < this.#inputBuffer.length) return;
    const larger = bytes > this.#inputBuffer.length ? Buffer.allocUnsafe(2 * bytes) : this.#inputBuffer;
    this.#inputBuffer.copy(larger, 0, this.#inputStart, this.#inputEnd);
    this.#inputEnd -= this.#inputStart;
    this.#inputStart = 0;
    this.#inputBuffer = larger;
  }
}

/** Returns the number of bytes, or 0 if the other side has ended. Waits while a pipe in non-blocking mode is not ready. */
function transfer(act: () => number): number {
  for (;;) {
    try {
      return act();
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EPIPE' || code === 'ECONNRESET') return 0;
      if (code !== 'EAGAIN') throw error;
      wait(waitArray, 0, 0, 1);
    }
  }
}
