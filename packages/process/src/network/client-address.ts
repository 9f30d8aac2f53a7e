/**
 * Reads and creates client addresses, such as `client/n1/…` for a client that is connected to n1. Any node can send a message
 * to this address; it arrives at the gateway of n1.
 */
import type { Address } from '@weekend/protocol';

const prefix = 'client/';

/** Returns the address of a client that is connected to `node`. The gateway of this node chooses `name`. */
export const clientAddress = (node: Address, name: string): Address => `${prefix}${node}/${name}`;

/** Returns the address of a client inside `node`. It receives the messages of this node as copies, which is faster than JSON. */
export const internalAddress = (node: Address, name: string): Address => clientAddress(node, `${name}/http`);

export const isInternal = (client: Address, node: Address | undefined): boolean =>
  client.endsWith('/http') && nodeOfClient(client) === node;

/** Returns the node to which this client is connected, or undefined if `address` does not belong to a client. */
export function nodeOfClient(address: Address): Address | undefined {
  if (!address.startsWith(prefix)) return undefined;
  const end = address.indexOf('/', prefix.length);
  return end < 0 ? undefined : address.slice(prefix.length, end);
}

/**
 * Returns the text with which nodes forward a client's message to each other: the client's address, then the message.
 */
export const routedText = (client: Address, text: string): string => `${client}${text}`;

/**
 * Splits a forwarded text into the client's address and the message. The address is empty if the message has nothing to
 * do with a client.
 */
export function splitRouted(text: string): [client: Address, text: string] {
  const at = text.indexOf('{');
  return at < 1 ? ['', text] : [text.slice(0, at), text.slice(at)];
}
