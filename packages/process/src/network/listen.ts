/** Makes a server listen, with a clear error message if this fails. */
import type { AddressInfo, Server } from 'node:net';
import { describeSystemError, StartError } from '../start-error.ts';
import { formatHostPort, type HostPort } from './addresses.ts';

/** Returns the address with the real port. `purpose` completes the error message "Cannot …". */
export function listen(
  server: Pick<Server, 'listen' | 'on' | 'once' | 'off' | 'address'>,
  at: HostPort,
  purpose: string,
): Promise<HostPort> {
  return new Promise((resolve, reject) => {
    const failed = (error: Error) =>
      reject(new StartError(`Cannot ${purpose} on ${formatHostPort(at)}: ${describeSystemError(error)}`));
    server.once('error', failed);
    server.listen(at.port, at.host, () => {
      server.off('error', failed);
      // Accepting a connection can fail, for example if too many files are open. That connection is lost; the existing ones
      // continue.
      server.on('error', () => {});
      const { port } = server.address() as AddressInfo;
      resolve({ host: at.host, port });
    });
  });
}
