/** Serves `/v1/kv/KEY` for a Raft of stage 99. The node acts as a client of that stage, so any node can serve a request. */
import { isUtf8 } from 'node:buffer';
import { randomInt } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { clientAddress, type NodeHandle } from '@weekend/process';
import type { Address, Shape } from '@weekend/protocol';
import { badRequest, HttpError } from '../http-error.ts';
import { defaultHoldTimeout } from '../limits.ts';
import { readBody } from '../requests/body.ts';
import { type ApiRequest, Router } from '../router.ts';
import { parseKey, rawHeaders } from '../routes/kv-routes.ts';
import { type ApiResponse, jsonResponse, pairAsJson, readHeaders, textResponse } from '../routes/responses.ts';
import type { Message } from './request.ts';

type Operation = { op: 'get'; key: string } | { op: 'put'; key: string; value: string };

/** Sends a message for a client, and returns the first reply that has no other `seq`, or undefined after `replyTimeout`. */
export type Ask = (client: Address, to: Address, message: Message, seq?: unknown) => Promise<Message | undefined>;

/** Stage 99 has only linearizable reads, which satisfy each read mode. */
const supportedParameters = ['raw', 'pretty', 'dc', 'consistent', 'stale'];

/** The time between two attempts in milliseconds. During an election, each node refuses at once. */
const retryPause = 25;

export function ownKvRoutes(node: NodeHandle<Shape>, ask: Ask): Router {
  /** The clients whose last request was answered. Only they may send their next `seq`. */
  const idleClients: { client: number; seq: number }[] = [];

  /** Repeats one request until a node answers it. Begins at this node, and follows hints. */
  async function send({ outgoing }: ApiRequest, operation: Operation): Promise<Message> {
    // A counter would repeat the ids of other nodes, and those from before a restart.
    const { client, seq } = idleClients.pop() ?? { client: randomInt(2 ** 32, 2 ** 48), seq: 1 };
    const request = { kind: 'Request', client, seq, ...operation };
    const { op, key } = operation;
    const answer = op === 'get' ? 'Value' : 'Done';
    const deadline = performance.now() + defaultHoldTimeout;

    let to = node.id;
    for (let attempt = 0; performance.now() < deadline && !outgoing.destroyed; attempt++) {
      const reply = await ask(clientAddress(node.id, String(client)), to, request, seq);
      if (reply?.kind === answer) {
        idleClients.push({ client, seq: seq + 1 });
        return reply;
      }
      if (attempt > 0) await pause(retryPause);
      to = chooseNext(to, reply?.hint);
    }

    const outcome = op === 'get' ? `Cannot get "${key}"` : `Cannot tell whether the put of "${key}" was done`;
    throw new HttpError(500, `${outcome}: no node has answered it within ${defaultHoldTimeout} ms.\n`);
  }

  /** Returns the hint if that node is connected, or else the next connected node. */
  function chooseNext(last: Address, hint: unknown): Address {
    const reachable = node.nodes().flatMap(([id]) => (id === node.id || node.isConnected(id) ? id : []));
    return reachable.find((id) => id === hint) ?? reachable[reachable.indexOf(last) + 1] ?? node.id;
  }

  async function get(request: ApiRequest): Promise<ApiResponse> {
    const key = parseRequest(request);
    const { value } = await send(request, { op: 'get', key });
    // A reply has no index, but Consul's clients require the header.
    const headers = readHeaders(1);
    if (typeof value !== 'string') return textResponse(404, '', headers);
    if (request.parameters.has('raw')) return { status: 200, headers: { ...headers, ...rawHeaders }, body: value };
    const bytes = Buffer.from(value).toString('latin1');
    return jsonResponse([pairAsJson({ key, value: bytes, flags: 0, createIndex: 0, modifyIndex: 0 })], headers);
  }

  async function put(request: ApiRequest): Promise<ApiResponse> {
    const key = parseRequest(request);
    const body = await readBody(request.incoming);
    if (!isUtf8(body)) throw badRequest('Cannot read the value. Expected: text in UTF-8.');
    await send(request, { op: 'put', key, value: String(body) });
    return jsonResponse(true);
  }

  const routes = new Router();
  routes.add('/v1/kv/', { GET: get, PUT: put });
  return routes;
}

/** Returns the key. Checks the options first, because a list of all keys names no key. */
function parseRequest({ name, parameters }: ApiRequest): string {
  const option = parameters.keys().find((each) => !supportedParameters.includes(each));
  if (option === undefined) return parseKey(name);
  throw new HttpError(501, `Cannot use ?${option}: a Raft of stage 99 serves only a plain PUT and GET.\n`);
}
