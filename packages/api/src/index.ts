/** Provides the API of a node: Consul's key-value HTTP API, and the compact protocol of `@weekend/client`. */
import { randomBytes } from 'node:crypto';
import type { Gateway, NodeHandle } from '@weekend/process';
import type { Raft } from '@weekend/raft';
import { BackupRoute } from './backup-route.ts';
import { ClientConnections } from './client-connections.ts';
import { refuseForeignPages } from './foreign-pages.ts';
import { InternalClient } from './internal-client.ts';
import { KeyWatchers } from './key-watchers.ts';
import { kvRoutes } from './kv-routes.ts';
import { membersRoutes } from './members-routes.ts';
import { sessionRoutes } from './session-routes.ts';
import { statusRoutes } from './status-routes.ts';
import { transactionRoutes } from './transaction-routes.ts';

export interface ApiOptions {
  /** How long a request waits for a leader, in milliseconds. Like Consul's `rpc_hold_timeout`. */
  holdTimeout?: number;
}

export function openGateway(node: NodeHandle<Raft>, { holdTimeout = 7_000 }: ApiOptions = {}): Gateway<Raft> {
  // A random id for each start of the node. Without it, a response to an old request could be delivered to a new request.
  const instanceId = randomBytes(6).toString('base64url');
  const internalClient = new InternalClient(node, instanceId);
  const clientConnections = new ClientConnections(node, instanceId);
  const watchers = new KeyWatchers();
  const backups = new BackupRoute();
  return {
    mount(app) {
      const store = internalClient.retryingClient;
      refuseForeignPages(app, node);
      kvRoutes(app, { store, watchers, holdTimeout });
      sessionRoutes(app, { store, holdTimeout, node: node.id, nodes: () => node.nodes().map(([id]) => id) });
      transactionRoutes(app, { store, holdTimeout });
      membersRoutes(app, node);
      backups.mount(app, store, holdTimeout);
      statusRoutes(app, node);
    },
    onUpgrade: (request, socket, head) => clientConnections.onUpgrade(request, socket, head),
    deliver(replies) {
      for (const { to, text } of replies) if (to === internalClient.address) internalClient.deliver(text);
      clientConnections.deliver(replies);
    },
    onTurns(state) {
      watchers.onTurns(state);
      backups.onTurns(state);
    },
    pause: (isPaused) => clientConnections.pause(isPaused),
    close() {
      internalClient.close();
      clientConnections.close();
    },
  };
}
