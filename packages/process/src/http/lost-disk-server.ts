/**
 * The HTTP server of a node that has lost data. It answers every request with 503 and the reason. The process keeps running,
 * because Docker Compose would restart it again and again.
 */
import type { Address } from '@weekend/protocol';
import type { HostPort } from '../network/addresses.ts';
import { listen } from '../network/listen.ts';
import type { LostDiskStatus } from '../status.ts';
import { createHttpServer, sendJson } from './http-server.ts';

/** Serves the reason until SIGTERM or SIGINT. */
export async function serveLostDisk(id: Address, http: HostPort, reason: string): Promise<void> {
  const status: LostDiskStatus = { id, lostDisk: reason };
  const server = createHttpServer((_request, response) => sendJson(response, 503, status));
  await listen(server, http, 'show the status pages');
  await new Promise((resolve) => process.once('SIGTERM', resolve).once('SIGINT', resolve));
  server.close();
  server.closeAllConnections();
}
