/** Reads a log, or follows it until a signal is aborted. After a cut, its earlier lines are in a second file (see log-limit.ts). */
import { closeSync, createReadStream, openSync, readSync, statSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import type { LogPart } from '../running-cluster.ts';
import { earlierLogOf } from './log-limit.ts';

const interval = 200;

/** The size of the part `end`, in bytes. */
const endSize = 1e6;

/** The most bytes that `followLogFile` reads of the current file at once. */
const pieceSize = 1e6;

export async function* readLogFile(file: string, part: LogPart): AsyncGenerator<string> {
  const files = [earlierLogOf(file), file].map((path) => ({ path, size: sizeOf(path) }));
  const total = files.reduce((sum, { size }) => sum + size, 0);
  let start = part === 'end' ? Math.max(0, total - endSize) : 0;
  for (const { path, size } of files) {
    // A node can write faster than the caller reads.
    if (start < size) yield* createReadStream(path, { start, end: size - 1, encoding: 'utf8' });
    start = Math.max(0, start - size);
  }
}

/** Skips lines only if the node prints more than a whole file while `write` is busy. */
export async function followLogFile(
  file: string,
  write: (text: string) => Promise<void>,
  until: AbortSignal,
): Promise<void> {
  const decoder = new TextDecoder();
  const earlier = earlierLogOf(file);
  let knownCut: number | undefined;
  let position = 0;
  while (!until.aborted) {
    const bytes = readBytes(file, position, pieceSize);
    const lastCut = statSync(earlier, { throwIfNoEntry: false })?.mtimeMs;

    if (lastCut !== knownCut) {
      // The position now belongs to the second file.
      await write(decoder.decode(readBytes(earlier, position, Number.POSITIVE_INFINITY), { stream: true }));
      knownCut = lastCut;
      position = 0;
    } else if (bytes.length > 0) {
      await write(decoder.decode(bytes, { stream: true }));
      position += bytes.length;
    }
    // Lets a signal arrive. The pause throws when the signal is aborted, and the loop then ends normally.
    await pause(sizeOf(file) > position ? 0 : interval, undefined, { signal: until }).catch(() => {});
  }
}

const sizeOf = (file: string): number => statSync(file, { throwIfNoEntry: false })?.size ?? 0;

function readBytes(file: string, position: number, maxLength: number): Buffer {
  const bytes = Buffer.alloc(Math.max(0, Math.min(sizeOf(file) - position, maxLength)));
  if (bytes.length === 0) return bytes;

  const fd = openSync(file, 'r');
  try {
    return bytes.subarray(0, readSync(fd, bytes, { position }));
  } finally {
    closeSync(fd);
  }
}
