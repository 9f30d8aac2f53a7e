/** Reads a log file, or follows it until a signal is aborted. */
import { createReadStream, existsSync, fstatSync, openSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import type { LogPart } from '../running-cluster.ts';

const interval = 200;

/** The size of the part `end`, in bytes. */
const endSize = 1e6;

export async function* readLogFile(file: string, part: LogPart): AsyncGenerator<string> {
  if (!existsSync(file)) return;
  const fd = openSync(file, 'r');
  const { size } = fstatSync(fd);
  const start = part === 'end' ? Math.max(0, size - endSize) : 0;
  // A node can write faster than the caller reads.
  yield* createReadStream(file, { fd, start, end: Math.max(0, size - 1), encoding: 'utf8' });
}

export async function followLogFile(
  file: string,
  write: (text: string) => Promise<void>,
  until: AbortSignal,
): Promise<void> {
  const decoder = new TextDecoder();
  let position = 0;
  while (!until.aborted) {
    for await (const bytes of existsSync(file)
      ? createReadStream(file, { fd: openSync(file, 'r'), start: position })
      : []) {
      if (until.aborted) return;
      position += bytes.length;
      await write(decoder.decode(bytes, { stream: true }));
    }
    // The pause throws when the signal is aborted. The loop then ends normally.
    await pause(interval, undefined, { signal: until }).catch(() => {});
  }
}
