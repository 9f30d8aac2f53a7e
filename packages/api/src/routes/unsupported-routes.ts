/** Responds to requests below `/v1/` for which there is no route. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { send, splitUrl } from '../router.ts';
import { textResponse } from './responses.ts';

/** The parts of Consul's API that are missing or incomplete here. */
const consulPaths =
  /^\/v1\/(acl|agent|catalog|config|connect|coordinate|discovery-chain|event|health|internal|operator|query|snapshot)(\/|$)/;

/** Sends an error and returns true if the request is below `/v1/`. */
export function refuseUnsupported(incoming: IncomingMessage, outgoing: ServerResponse): boolean {
  const [path] = splitUrl(incoming.url ?? '');
  if (!`${path}/`.startsWith('/v1/')) return false;
  const text = `${path} is not supported. Raft Weekend has keys, sessions, transactions and lists of its nodes: see docs/API.md.`;
  // Client libraries treat 404 as an empty result, and would not show the message.
  send(outgoing, textResponse(consulPaths.test(path) ? 501 : 404, text));
  return true;
}
