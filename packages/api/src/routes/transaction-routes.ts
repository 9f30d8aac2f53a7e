/** Implements Consul's `/v1/txn`: executes either all of several operations on keys, or none of them. */
import { isLockRead, type OperationError, type Pair } from '@weekend/raft';
import { maxTransactionBytes } from '../limits.ts';
import { readBody } from '../requests/body.ts';
import { parseOperations } from '../requests/parse-operations.ts';
import { parseReadOptions } from '../requests/query.ts';
import { parseJsonBody } from '../requests/read-json.ts';
import type { Router } from '../router.ts';
import type { KvOptions } from './kv-routes.ts';
import { type ApiResponse, type HeaderFields, jsonResponse, pairAsJson } from './responses.ts';

export function transactionRoutes(routes: Router, { reads }: KvOptions): void {
  routes.add('/v1/txn', {
    async PUT({ incoming, parameters }) {
      const { operations, errors } = parseOperations(
        parseJsonBody(await readBody(incoming, maxTransactionBytes)) ?? [],
      );
      const ask = { kind: 'transaction', operations } as const;
      const isRead = isLockRead(ask);
      // Only validates the parameters: every transaction is consistent.
      if (isRead) parseReadOptions(parameters);
      if (errors.length > 0) return transactionResponse({ results: [], errors }, isRead);
      const result = await reads.runLockOperation(ask);
      const create = (): ApiResponse =>
        transactionResponse(result.kind === 'transaction' ? result : { results: [], errors: [] }, isRead);
      // The response to a write must not be refused after the write was applied.
      return isRead ? { result, format: '', create } : create();
    },
  });
}

function transactionResponse(
  { results, errors }: { results: readonly Pair[]; errors: readonly OperationError[] },
  isRead: boolean,
): ApiResponse {
  const hasFailed = errors.length > 0;
  const body = {
    Results: hasFailed ? null : results.map((pair) => ({ KV: pairAsJson(pair) })),
    Errors: hasFailed ? errors.map(({ operation, what }) => ({ OpIndex: operation, What: what })) : null,
    ...(isRead && { Index: 0, LastContact: 0, KnownLeader: true, ConsistencyLevel: '' }),
  };
  const headers: HeaderFields = isRead ? { 'X-Consul-KnownLeader': 'true', 'X-Consul-LastContact': '0' } : {};
  return jsonResponse(body, headers, hasFailed ? 409 : 200);
}
