/**
 * Reads one line from a file descriptor, and blocks until it has arrived. Returns undefined if the other side closes.
 * Creates its `TextDecoder` in advance, because `removeGlobals` removes this class before student code runs.
 */
import { read as readInBackground, readSync } from 'node:fs';

const newline = 10;
const decoder = new TextDecoder();
const { load, wait } = Atomics;
const wake = new Int32Array(new SharedArrayBuffer(4));

export function readLine(descriptor: number, alreadyRead: Iterable<number> = []): string | undefined {
  const byte = new Uint8Array(1);
  const bytes = [...alreadyRead];
  for (;;) {
    let read: number;
    try {
      read = readSync(descriptor, byte);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EOF') return undefined;
      if (code !== 'EAGAIN') throw error;
      // No data has arrived yet. Waits 2 ms and tries again.
      wait(wake, 0, 0, 2);
      continue;
    }
    if (read === 0) return undefined;
    if (byte[0] === newline) return decoder.decode(Uint8Array.from(bytes));
    bytes.push(byte[0] as number);
  }
}

/**
 * Begins to read a line that is not empty, without blocking. Another thread stores the first byte, so `hasArrived` also works in
 * code that does not return to the event loop.
 */
export function expectLine(descriptor: number): { line: Promise<string | undefined>; hasArrived(): boolean } {
  const first = new Uint8Array(new SharedArrayBuffer(1));
  const hasArrived = (): boolean => load(first, 0) !== 0;
  // Ignores an error here, because `readLine` gets the same error and handles it.
  const reading = new Promise((resolve) => readInBackground(descriptor, first, 0, 1, null, resolve));
  return { line: reading.then(() => readLine(descriptor, hasArrived() ? first : [])), hasArrived };
}
