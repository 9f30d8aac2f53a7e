/** Implements Consul's `/v1/txn`: executes either all of several operations on keys, or none of them. */
import type { RetryingClient } from '@weekend/client/gateway';
import { isLockRead } from '@weekend/raft';
import type { Hono } from 'hono';
import { readBody } from './body.ts';
import { respond } from './exchange.ts';
import { HttpError } from './http-error.ts';
import { maxTransactionBytes } from './limits.ts';
import { parseOperations } from './parse-operations.ts';
import { parseQuery } from './query.ts';
import { parseJsonBody } from './read-json.ts';
import { jsonResponse, pairAsJson } from './responses.ts';

export function transactionRoutes(
  app: Hono,
  { store, holdTimeout }: { store: RetryingClient; holdTimeout: number },
): void {
  app.all(
    '/v1/txn',
    respond(async ({ incoming }) => {
      if (incoming.method !== 'PUT')
        throw new HttpError(405, `Cannot ${incoming.method} a transaction. Use PUT.`, ['PUT']);
      const query = (incoming.url ?? '').split(/\?(.*)/s)[1] ?? '';
      const pretty = parseQuery(query, ['stale', 'consistent'], 'a transaction').has('pretty');
      const operations = parseOperations(parseJsonBody(await readBody(incoming, maxTransactionBytes)));
      const ask = { kind: 'transaction', operations } as const;
      const result = await (isLockRead(ask) ? store.readLocks(ask, holdTimeout) : store.lock(ask, holdTimeout));
      const { errors, results } = result.kind === 'transaction' ? result : { errors: [], results: [] };
      if (errors.length === 0)
        return jsonResponse({ Results: results.map((pair) => ({ KV: pairAsJson(pair) })), Errors: null }, { pretty });
      const Errors = errors.map(({ operation, what }) => ({ OpIndex: operation, What: what }));
      return jsonResponse({ Results: null, Errors }, { pretty, status: 409 });
    }),
  );
}
