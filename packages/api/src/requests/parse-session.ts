/** Parses the body of `/v1/session/create`, with Consul's defaults and limits. */
import type { NewLockSession } from '@weekend/raft';
import { badRequest, HttpError } from '../http-error.ts';
import { parseDuration, wholeMillis } from './duration.ts';
import { type Fields, readFields, readText } from './read-json.ts';

const defaultLockDelay = 15_000;
const maxLockDelay = 60_000;
const minTtl = 10_000;
const maxTtl = 24 * 60 * 60_000;

/** Returns the session that the body describes. `node`: the node that serves the request. `nodes`: all nodes of the cluster. */
export function parseNewSession(body: unknown, node: string, nodes: readonly string[]): Omit<NewLockSession, 'key'> {
  const fields = readFields(body, 'the session');
  rejectHealthChecks(fields);
  const behavior = readText(fields, 'Behavior') || 'release';
  if (behavior !== 'release' && behavior !== 'delete')
    throw badRequest(`Invalid Behavior "${behavior}". Expected: release or delete.`);
  const sessionNode = readText(fields, 'Node') || node;
  if (!nodes.includes(sessionNode))
    throw badRequest(`Missing node registration: this cluster has no node "${sessionNode}"`);
  return {
    name: readText(fields, 'Name'),
    node: sessionNode,
    ttl: readTtl(readText(fields, 'TTL')),
    ttlText: readText(fields, 'TTL'),
    lockDelay: Math.max(0, Math.min(readLockDelay(fields.lockdelay), maxLockDelay)),
    behavior,
    serfHealth: hasSerfHealth(fields),
  };
}

function readTtl(text: string): number {
  const ttl = text === '' ? 0 : parseDuration(text);
  if (ttl === undefined) throw badRequest(`Invalid Session TTL "${text}". Expected: a duration from 10s to 24h.`);
  if (ttl === 0 || (ttl >= minTtl && ttl <= maxTtl)) return ttl;
  // Patroni recognizes Consul's status and text.
  throw new HttpError(500, `Invalid Session TTL '${ttl * 1e6}', must be between [10s=24h0m0s]`);
}

/** Parses the lock delay. As in Consul, a number below 1,000 means seconds; larger numbers mean nanoseconds. */
function readLockDelay(value: unknown): number {
  if (value === undefined || value === null) return defaultLockDelay;
  if (typeof value === 'number') return wholeMillis(value < 1_000 ? value * 1_000 : value / 1e6);
  const delay = typeof value === 'string' ? parseDuration(value) : undefined;
  if (delay !== undefined) return delay;
  throw badRequest(`Invalid LockDelay ${JSON.stringify(value)}. Expected: a duration such as 15s.`);
}

/** Returns true by default, as Consul does. Patroni turns the check off with an empty list. */
function hasSerfHealth({ checks, nodechecks }: Fields): boolean {
  const lists = [checks, nodechecks].filter((list) => list !== undefined);
  return lists.length === 0 || lists.flat().includes('serfHealth');
}

/** Throws if the session depends on another health check than `serfHealth`. */
function rejectHealthChecks(fields: Fields): void {
  const checks = ['checks', 'nodechecks', 'servicechecks'].flatMap((name) => fields[name] ?? []);
  const unknown = checks.find((check) => check !== 'serfHealth');
  if (unknown !== undefined)
    throw badRequest(
      `Missing check registration: ${JSON.stringify(unknown)}. This cluster has no health checks except serfHealth.`,
    );
}
