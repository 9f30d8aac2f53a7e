/**
 * Adds nodes that joined the running cluster to the peers of this node. Their addresses come from the protocol, not from
 * this node's configuration.
 */
import type { Address } from '@weekend/protocol';
import { type HostPort, parseHostPort } from './addresses.ts';

/** Adds the nodes at these addresses (HOST:PORT) to `peers`. Returns the names of those that are new. */
export function addPeers(
  me: Address,
  peers: Record<Address, HostPort>,
  addresses: Readonly<Record<Address, string>> = {},
): Address[] {
  const added: Address[] = [];
  for (const [peer, text] of Object.entries(addresses)) {
    const at = parseHostPort(text);
    if (peer === me || !at) continue;
    if (!peers[peer]) added.push(peer);
    peers[peer] = at;
  }
  return added;
}
