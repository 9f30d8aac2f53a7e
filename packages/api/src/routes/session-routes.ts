/** Implements Consul's `/v1/session/…`: create, renew, destroy, info, list, node. */
import { randomUUID } from 'node:crypto';
import type { LockOperation, LockSession } from '@weekend/raft';
import { blockingQuery } from '../blocking-query.ts';
import { HttpError } from '../http-error.ts';
import { readBody } from '../requests/body.ts';
import { parseNewSession } from '../requests/parse-session.ts';
import { decodeName, parseReadOptions } from '../requests/query.ts';
import { parseJsonBody } from '../requests/read-json.ts';
import type { ApiRequest, Router } from '../router.ts';
import type { KvOptions } from './kv-routes.ts';
import { jsonResponse, readHeaders, type SharedResponse } from './responses.ts';

export interface SessionOptions extends KvOptions {
  /** The node that serves the request. */
  node: string;
  /** Without gossip, sessions do not get the check `serfHealth`. */
  hasGossip: boolean;
  nodes(): readonly string[];
}

interface SessionList {
  sessions: LockSession[];
  index: number;
}

export function sessionRoutes(routes: Router, options: SessionOptions): void {
  routes.add('/v1/session/create', {
    async PUT({ incoming }) {
      const body = await readBody(incoming);
      const given = body.length === 0 ? {} : (parseJsonBody(body) ?? {});
      const { serfHealth, ...settings } = parseNewSession(given, options.node, options.nodes());
      const session = { ...settings, ...(options.hasGossip && serfHealth && { serfHealth }), key: randomUUID() };
      await run(options, { kind: 'session-create', session });
      return jsonResponse({ ID: session.key });
    },
  });
  routes.add('/v1/session/renew/', {
    async PUT(request) {
      const session = sessionId(request);
      const { sessions } = await run(options, { kind: 'session-renew', session });
      if (sessions.length === 0) throw new HttpError(404, `Session id '${session}' not found`);
      return jsonResponse(sessions.map(sessionAsJson));
    },
  });
  routes.add('/v1/session/destroy/', {
    async PUT(request) {
      await run(options, { kind: 'session-destroy', session: sessionId(request) });
      return jsonResponse(true);
    },
  });
  routes.add('/v1/session/info/', { GET: (request) => list(options, request, { session: sessionId(request) }) });
  routes.add('/v1/session/node/', {
    GET: (request) => list(options, request, { node: decodeName(request.name, 'node name') }),
  });
  routes.add('/v1/session/list', { GET: (request) => list(options, request, {}) });
}

const sessionId = ({ name }: ApiRequest): string => decodeName(name, 'session').toLowerCase();

async function run({ reads }: KvOptions, ask: LockOperation): Promise<SessionList> {
  const result = await reads.runLockOperation(ask);
  return result.kind === 'sessions' ? result : { sessions: [], index: result.index };
}

/** Lists one session, those of one node, or all. As in Consul, a blocking query returns when any session starts or ends. */
async function list(
  options: KvOptions,
  { parameters, outgoing }: ApiRequest,
  { session, node }: { session?: string; node?: string },
): Promise<SharedResponse> {
  const { index, wait } = parseReadOptions(parameters);
  const result = await blockingQuery<SessionList>(outgoing, wait, {
    read: () => run(options, { kind: 'session-list', ...(session && { session }) }),
    isNew: (found) => index === 0 || found.index > index,
    change: (signal) => options.watchers.sessionChange(signal),
  });
  const isSelected = (each: LockSession): boolean => !node || each.node === node;
  return {
    result,
    format: node ?? '',
    create: () => jsonResponse(result.sessions.filter(isSelected).map(sessionAsJson), readHeaders(result.index)),
  };
}

const sessionAsJson = ({
  key,
  name,
  node,
  ttl,
  ttlText,
  lockDelay,
  behavior,
  createIndex,
  serfHealth,
}: LockSession): object => ({
  ID: key,
  Name: name,
  Node: node,
  // Go's durations are in nanoseconds.
  LockDelay: lockDelay * 1e6,
  Behavior: behavior,
  TTL: ttlText ?? (ttl === 0 ? '' : `${ttl / 1000}s`),
  NodeChecks: serfHealth ? ['serfHealth'] : [],
  ServiceChecks: null,
  CreateIndex: createIndex,
  ModifyIndex: createIndex,
});
