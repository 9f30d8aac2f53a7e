/** Makes a server listen, with a clear error message if this fails. */
import { once } from 'node:events';
import type { AddressInfo, Server } from 'node:net';
import { describeSystemError, StartError } from '../start-error.ts';
import { formatHostPort, type HostPort } from './addresses.ts';

/** Returns the address with the real port. `purpose` completes the error message "Cannot …". */
export async function listen(server: Server, at: HostPort, purpose: string): Promise<HostPort> {
  await once(server.listen(at.port, at.host), 'listening').catch((error: Error) => {
    throw new StartError(`Cannot ${purpose} on ${formatHostPort(at)}: ${describeSystemError(error)}`);
  });
  // Accepting a connection can fail, for example if too many files are open. That connection is lost; the existing ones
  // continue.
  server.on('error', () => {});
  return { host: at.host, port: (server.address() as AddressInfo).port };
}
