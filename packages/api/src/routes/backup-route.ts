/** Implements `GET /v1/operator/backup`: JSON lines, first `{ index, count }` and then one line for each key. */
import { setImmediate as nextRound } from 'node:timers/promises';
import { type Backup, backupOf } from '@weekend/raft';
import { tooBusy } from '../http-error.ts';
import { maxBackups, slowReaderTimeout } from '../limits.ts';
import type { SharedReads } from '../reads/shared-reads.ts';
import type { Router } from '../router.ts';

/** The number of characters after which the node handles other work. */
const partSize = 256 * 1024;

export function backupRoute(routes: Router, reads: SharedReads): void {
  let running = 0;
  routes.add('/v1/operator/backup', {
    async GET({ outgoing }) {
      if (running >= maxBackups) throw tooBusy();
      running++;
      outgoing.once('close', () => running--);
      // Closes the connection of a client that stops reading, so that other backups can start.
      outgoing.setTimeout(slowReaderTimeout);
      const backup = backupOf(await reads.catchUp());
      // A leader applies entries before they are on its disk. Its next reply waits until they are saved.
      await reads.catchUp();
      return { headers: { 'Content-Type': 'application/x-ndjson' }, parts: encode(backup) };
    },
  });
}

async function* encode({ index, pairs }: Backup): AsyncGenerator<Buffer> {
  let part = `${JSON.stringify({ index, count: pairs.length })}\n`;
  for (const pair of pairs) {
    if (part.length >= partSize) {
      yield Buffer.from(part);
      part = '';
      await nextRound();
    }
    part += `${JSON.stringify(pair)}\n`;
  }
  yield Buffer.from(part);
}
