/** Responds to requests below `/v1/` for which there is no route. */
import type { Hono } from 'hono';

/** The parts of Consul's API that are missing or incomplete here. */
const consulPaths =
  /^\/v1\/(acl|agent|catalog|config|connect|coordinate|discovery-chain|event|health|internal|operator|query|snapshot)(\/|$)/;

export function unsupportedRoutes(app: Hono): void {
  app.all('/v1/*', ({ req, text }) =>
    text(
      `${req.path} is not supported. Raft Weekend has keys, sessions, transactions and lists of its nodes: see docs/API.md.`,
      // Client libraries treat 404 as an empty result, and would not show the message.
      consulPaths.test(req.path) ? 501 : 404,
    ),
  );
}
