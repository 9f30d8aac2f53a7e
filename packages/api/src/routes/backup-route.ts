/** Implements `GET /v1/operator/backup`: JSON lines, first `{ index, count }` and then one line for each key. */
import type { ServerResponse } from 'node:http';
import { setImmediate as nextRound } from 'node:timers/promises';
import { type Backup, backupOf } from '@weekend/raft';
import type { Hono } from 'hono';
import { errorResponse, tooBusy } from '../http-error.ts';
import { maxBackups, slowReaderTimeout } from '../limits.ts';
import type { SharedReads } from '../reads/shared-reads.ts';

/** The number of characters after which the node handles other work. */
const partSize = 256 * 1024;

export function backupRoute(app: Hono, reads: SharedReads): void {
  let running = 0;

  async function respond(outgoing: ServerResponse): Promise<Response> {
    if (running >= maxBackups) throw tooBusy();
    running++;
    outgoing.once('close', () => running--);
    // Closes the connection of a client that stops reading, so that other backups can start.
    outgoing.setTimeout(slowReaderTimeout);
    const body = ReadableStream.from(encode(backupOf(await reads.catchUp())));
    return new Response(body, { headers: { 'Content-Type': 'application/x-ndjson' } });
  }

  app.get('/v1/operator/backup', ({ env }) =>
    respond((env as { outgoing: ServerResponse }).outgoing).catch((error) => {
      const { body, ...init } = errorResponse(error);
      return new Response(String(body), init);
    }),
  );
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
