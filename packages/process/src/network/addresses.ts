/**
 * The address of a node: a host name or IP address and a port. Written as `host:port`, with brackets for IPv6:
 * `[::1]:7001`.
 */
import type { Socket } from 'node:net';

export interface HostPort {
  host: string;
  /** The port. 0 selects any free port. */
  port: number;
}

export function parseHostPort(text: string): HostPort | undefined {
  const [, bracketed, plain, digits] = /^(?:\[([0-9a-fA-F:.]+)\]|([^\s:[\]]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  const port = Number(digits);
  return host !== undefined && port <= 65_535 ? { host, port } : undefined;
}

/** Returns the address of the remote end, or `unknown` after a disconnect. */
export const remoteOf = ({ remoteAddress, remotePort }: Socket): string =>
  remoteAddress === undefined || remotePort === undefined
    ? 'unknown'
    : formatHostPort({ host: remoteAddress, port: remotePort });

export const formatHostPort = ({ host, port }: HostPort): string =>
  host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;

/** Returns whether a node can have this name. Names are keys of objects, so `constructor` and the like are not allowed. */
export const isNodeName = (name: string): boolean => /^[\w.-]{1,64}$/.test(name) && !(name in {});
