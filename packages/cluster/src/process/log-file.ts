/** Prints a log file, and new lines until the signal is aborted. */
import { createReadStream, existsSync, openSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';

const interval = 200;

export async function printLog(file: string, write: (text: string) => void, until?: AbortSignal): Promise<void> {
  const decoder = new TextDecoder();
  let position = 0;
  const printNew = async (): Promise<void> => {
    if (!existsSync(file)) return;
    const bytes = await buffer(createReadStream(file, { fd: openSync(file, 'r'), start: position }));
    position += bytes.length;
    if (bytes.length > 0) write(decoder.decode(bytes, { stream: true }));
  };
  await printNew();
  while (until && !until.aborted) {
    // The pause throws when the signal is aborted. The loop then ends normally.
    await pause(interval, undefined, { signal: until }).catch(() => {});
    await printNew();
  }
}
