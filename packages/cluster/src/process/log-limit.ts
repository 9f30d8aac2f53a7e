/**
 * Runs inside a node's process, and limits its log file. At 10 MB, the log moves to a second file, and begins again.
 * The node does this itself, because a separate process or thread would need a fifth of its memory or more.
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

const maxLogBytes = 10e6;

/** The second file has room for the write that has passed the limit. Of a larger log, it gets only the end. */
const maxEarlierBytes = maxLogBytes + 1e6;

const pollMs = 50;

export const earlierLogOf = (file: string): string => `${file}.1`;

/** Limits `file`, to which this process appends its stdout and stderr. */
export function limitLog(file: string): void {
  // On Windows, a file that is open for appending cannot be truncated.
  const fd = fs.openSync(file, 'r+');
  let isCutting = false;

  function cutIfFull(): void {
    if (isCutting || fs.fstatSync(fd).size < maxLogBytes) return;
    isCutting = true;
    cut(file, fd);
    isCutting = false;
  }

  function checkAfter<Name extends string>(owner: Record<Name, (...args: never[]) => unknown>, name: Name): void {
    const write = owner[name].bind(owner);
    owner[name] = (...args) => {
      const result = write(...args);
      cutIfFull();
      return result;
    };
  }

  // An endless loop lets no timer run, so each function that can print synchronously checks the size.
  for (const stream of [process.stdout, process.stderr]) checkAfter(stream, 'write');
  for (const name of ['writeSync', 'writevSync', 'writeFileSync'] as const) checkAfter(fs, name);
  syncBuiltinESMExports();
  setInterval(cutIfFull, pollMs).unref();
}

/** Copies the log and empties it, because Node.js cannot give its stdout another file. */
function cut(file: string, fd: number): void {
  const { size } = fs.fstatSync(fd);
  const end = Buffer.alloc(Math.min(size, maxEarlierBytes));
  const draft = `${file}.new`;
  ignoreSystemError(() => {
    fs.readSync(fd, end, { position: size - end.length });
    fs.writeFileSync(draft, end);
  });

  ignoreSystemError(() => fs.ftruncateSync(fd));
  // `followLogFile` begins again when it sees the new second file, so the log must already be empty.
  ignoreSystemError(() => fs.renameSync(draft, earlierLogOf(file)));
}

/** A full disk or a deleted folder loses the earlier lines, but must not stop the node or lift the limit. */
function ignoreSystemError(act: () => void): void {
  try {
    act();
  } catch (error) {
    if (!(error as NodeJS.ErrnoException).syscall) throw error;
  }
}
