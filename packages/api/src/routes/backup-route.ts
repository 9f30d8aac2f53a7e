/** Implements `GET /v1/operator/backup` on the leader: JSON lines, first `{ index, count }` and then one line for each key. */
import { setImmediate as nextRound } from 'node:timers/promises';
import type { RetryingClient } from '@weekend/client/gateway';
import { type Backup, backupOf, type State } from '@weekend/raft';
import type { Hono } from 'hono';
import { errorResponse, HttpError } from '../http-error.ts';

/** The number of characters after which the node handles other work. */
const partSize = 256 * 1024;

export class BackupRoute {
  readonly #waiting: ((state: State) => void)[] = [];

  mount(app: Hono, store: RetryingClient, holdTimeout: number): void {
    app.get('/v1/operator/backup', () =>
      this.#respond(store, holdTimeout).catch((error) => {
        const { body, ...init } = errorResponse(error);
        return new Response(String(body), init);
      }),
    );
  }

  onTurns(state: State): void {
    while (this.#waiting.length > 0) this.#waiting.pop()?.(state);
  }

  async #respond(store: RetryingClient, holdTimeout: number): Promise<Response> {
    const term = await this.#readAsLeader((state) => state.currentTerm);
    // After a consistent read in its term, a leader has applied every write that was acknowledged before this request.
    await store.read({ kind: 'get', key: 'backup', mode: 'consistent' }, holdTimeout);
    const backup = await this.#readAsLeader(backupOf, term);
    const body = ReadableStream.from(encode(backup));
    return new Response(body, { headers: { 'Content-Type': 'application/x-ndjson' } });
  }

  /** Reads the state after the next handler call. Rejects unless this node is then the leader, of `term` if it is given. */
  #readAsLeader<T>(read: (state: State) => T, term?: number): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#waiting.push((state) => {
        if (state.role.kind === 'leader' && state.currentTerm === (term ?? state.currentTerm)) resolve(read(state));
        else reject(new HttpError(500, `Cannot create a backup: ${state.me} is not the leader. Ask the leader.`));
      });
    });
  }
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
