/**
 * Keeps a slow host name from delaying other names. Docker passes the name of a stopped node to the computer's DNS server, which
 * can need many seconds to fail. Meanwhile, the lookup occupies one of Node's threads, and cannot be cancelled. So a node limits
 * the lookups of each name, and has threads for all of them. `dns.resolve` needs no thread, but ignores the hosts file.
 */
import { lookup } from 'node:dns';
import { isIP, type LookupFunction } from 'node:net';
import type { HostPort } from './addresses.ts';

/** It is more than one, so that a restarted node is found while an earlier lookup of its name still waits. */
const maxLookupsPerName = 3;

/** Leaves room for gossip, and for nodes that join later. */
const spareNames = 8;

/** Works like `dns.lookup`, with a limit for each name. */
export const lookUpHost: LookupFunction = limitLookups(lookup);

/** Limits the running lookups of each name. A result goes to all callers that wait for its name. */
export function limitLookups(inner: LookupFunction): LookupFunction {
  const queries = new Map<string, { running: number; callbacks: Parameters<LookupFunction>[2][] }>();
  return (host, options, callback) => {
    const key = JSON.stringify([host, options]);
    const query = queries.get(key) ?? { running: 0, callbacks: [] };
    queries.set(key, query);
    query.callbacks.push(callback);
    if (query.running >= maxLookupsPerName) return;
    query.running++;
    inner(host, options, (...result) => {
      if (--query.running === 0) queries.delete(key);
      for (const waiting of query.callbacks.splice(0)) waiting(...result);
    });
  };
}

/**
 * Enlarges Node's thread pool if an address has a host name, unless the user has chosen its size. Call this function before
 * any asynchronous file operation, because Node.js reads the size when it first uses the pool.
 */
export function reserveLookupThreads(addresses: readonly (HostPort | undefined)[], env: NodeJS.ProcessEnv): void {
  const names = addresses.filter((at) => at && !isIP(at.host)).length;
  // Node.js gives lookups half of the threads, and creates at most 1,024.
  if (names > 0) env.UV_THREADPOOL_SIZE ??= String(2 * maxLookupsPerName * (names + spareNames));
}
