/** Fits the number of connections to the limit of open files. A node that cannot open a file of its database crashes. */
import { maxHttpConnections, maxUnauthenticatedConnections } from './limits.ts';

export interface ConnectionLimits {
  http: number;
  unauthenticated: number;
}

/**
 * The files that HTTP clients cannot use: for the database, about 40 peers, and the connections in the handshake.
 * If `ulimit -Hn` is less than twice this number, the node reserves half of its files instead.
 */
const reservedFiles = 256;

let ownLimit: number | undefined;

/** Returns the limits for a process that can open this many files. */
export function connectionLimits(openFiles: number = (ownLimit ??= readOpenFileLimit())): ConnectionLimits {
  return {
    http: Math.min(maxHttpConnections, openFiles - Math.min(reservedFiles, Math.ceil(openFiles / 2))),
    unauthenticated: Math.min(maxUnauthenticatedConnections, Math.floor(openFiles / 8)),
  };
}

/** Returns the result of `ulimit -n` for this process. Windows has no such limit. */
function readOpenFileLimit(): number {
  // The report would otherwise look up the host name of each socket.
  const report = Object.assign(process.report, { excludeNetwork: true }).getReport();
  const limit = (report as { userLimits?: { open_files?: { soft: unknown } } }).userLimits?.open_files?.soft;
  return typeof limit === 'number' ? limit : Number.POSITIVE_INFINITY;
}
