/** Implements Consul's `/v1/session/…`: create, renew, destroy, info, list, node. */
import { randomUUID } from 'node:crypto';
import type { RetryingClient } from '@weekend/client/gateway';
import { isLockRead, type LockOperation, type LockSession } from '@weekend/raft';
import type { Hono } from 'hono';
import { readBody } from './body.ts';
import { type Exchange, respond } from './exchange.ts';
import { badRequest, HttpError } from './http-error.ts';
import { parseNewSession } from './parse-session.ts';
import { parseQuery } from './query.ts';
import { parseJsonBody } from './read-json.ts';
import { jsonResponse } from './responses.ts';

export interface SessionOptions {
  store: RetryingClient;
  holdTimeout: number;
  /** The node that serves the request. */
  node: string;
  nodes(): readonly string[];
}

export function sessionRoutes(app: Hono, options: SessionOptions): void {
  const { store, holdTimeout, node, nodes } = options;

  const sessions = async (ask: LockOperation) => {
    const result = await (isLockRead(ask) ? store.readLocks(ask, holdTimeout) : store.lock(ask, holdTimeout));
    return result.kind === 'sessions' ? result : { sessions: [], index: result.index };
  };

  /** Lists the sessions in which `field` is the last part of the path, or all sessions. */
  const listSessions = async (exchange: Exchange, field?: 'key' | 'node') => {
    const { pretty, name } = readRequest(exchange, 'GET');
    const filter = (session: LockSession) => !field || session[field] === name;
    const { sessions: allSessions, index } = await sessions({
      kind: 'session-list',
      ...(field === 'key' && { session: name }),
    });
    const headers = { 'X-Consul-Index': String(index), 'X-Consul-KnownLeader': 'true', 'X-Consul-LastContact': '0' };
    return jsonResponse(allSessions.filter(filter).map(sessionAsJson), { pretty, headers });
  };

  app.all(
    '/v1/session/create',
    respond(async (exchange) => {
      const { pretty } = readRequest(exchange, 'PUT');
      const body = await readBody(exchange.incoming);
      const given = body.length === 0 ? {} : parseJsonBody(body);
      const session = { ...parseNewSession(given, node, nodes()), key: randomUUID() };
      await sessions({ kind: 'session-create', session });
      return jsonResponse({ ID: session.key }, { pretty });
    }),
  );
  app.all(
    '/v1/session/renew/*',
    respond(async (exchange) => {
      const { pretty, name: session } = readRequest(exchange, 'PUT');
      const renewed = await sessions({ kind: 'session-renew', session });
      if (renewed.sessions.length === 0) throw new HttpError(404, `Session id '${session}' not found`);
      return jsonResponse(renewed.sessions.map(sessionAsJson), { pretty });
    }),
  );
  app.all(
    '/v1/session/destroy/*',
    respond(async (exchange) => {
      const { pretty, name: session } = readRequest(exchange, 'PUT');
      await sessions({ kind: 'session-destroy', session });
      return jsonResponse(true, { pretty });
    }),
  );
  app.all(
    '/v1/session/info/*',
    respond((exchange) => listSessions(exchange, 'key')),
  );
  app.all(
    '/v1/session/node/*',
    respond((exchange) => listSessions(exchange, 'node')),
  );
  app.all(
    '/v1/session/list',
    respond((exchange) => listSessions(exchange)),
  );
}

/** Checks the method and parses the URL. `name`: the last part of the path, such as the id of a session. */
function readRequest({ incoming }: Exchange, method: 'GET' | 'PUT'): { name: string; pretty: boolean } {
  const given = incoming.method === 'HEAD' ? 'GET' : incoming.method;
  const [path = '', query = ''] = (incoming.url ?? '').split(/\?(.*)/s);
  if (given !== method) throw new HttpError(405, `Cannot ${given} ${path}. Use ${method}.`, [method]);
  const parameters = parseQuery(query, ['stale', 'consistent'], 'this request');
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (name === '') throw badRequest('Missing session');
  return { name, pretty: parameters.has('pretty') };
}

const sessionAsJson = ({ key, name, node, ttl, lockDelay, behavior, createIndex }: LockSession) => ({
  ID: key,
  Name: name,
  Node: node,
  // Go's durations are in nanoseconds.
  LockDelay: lockDelay * 1e6,
  Behavior: behavior,
  TTL: ttl === 0 ? '' : `${ttl / 1000}s`,
  NodeChecks: [],
  ServiceChecks: [],
  CreateIndex: createIndex,
  ModifyIndex: createIndex,
});
