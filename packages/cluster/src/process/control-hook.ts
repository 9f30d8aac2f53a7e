/** Runs inside a `ControlledProcess` before its program: holds the lock, and follows requests to pause and to stop. */
import { existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { isLocked, tryLock } from '@weekend/system/files/file-lock';

/** The kinds of the files `PID.KIND`. The process renames `pause` to `paused`, and resumes when that file is deleted. */
export type ControlFile = 'lock' | 'stop' | 'pause' | 'paused';

const pollMs = 50;
const neverNotified = new Int32Array(new SharedArrayBuffer(4));
const fileOf = (kind: ControlFile): string => join(String(process.env.CONTROL_FOLDER), `${process.pid}.${kind}`);

if (isMainThread) {
  tryLock(fileOf('lock'), 10_000);
  if (!isLocked(fileOf('lock'))) {
    const { t } = await import('@weekend/messages/t');
    process.stderr.write(`${t('cluster-no-locks', { file: fileOf('lock') })}\n`);
    process.exit(2);
  }
  setInterval(followRequests, pollMs).unref();
  // A normal end would release the lock during Node's clean-up, while the process still exists.
  process.once('beforeExit', () => process.exit());
}

function followRequests(): void {
  if (existsSync(fileOf('pause'))) {
    try {
      renameSync(fileOf('pause'), fileOf('paused'));
    } catch {
      // On Windows, a virus scanner can have the new file open. The next poll tries again.
      return;
    }
    // Blocks the thread, so that no timer fires and no message is read.
    while (existsSync(fileOf('paused'))) Atomics.wait(neverNotified, 0, 0, pollMs);
  }
  if (existsSync(fileOf('stop'))) {
    rmSync(fileOf('stop'));
    // Calls the program's own handler. Windows cannot send this signal.
    if (!process.emit('SIGTERM', 'SIGTERM')) process.exit();
  }
}
