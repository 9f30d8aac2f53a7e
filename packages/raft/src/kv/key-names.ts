/**
 * Lists the names of keys without their values, for Consul's `?keys`. The key-value stage handles an ordinary `list`, and the
 * node shortens its reply. As in lock-reads.ts, the request travels inside the sender's address.
 */
import type { Address } from '@weekend/protocol';
import type { Pair, Read, Reply, Request } from './client-messages.ts';

/** A `list` that needs only names. */
export type KeyNamesRead = Extract<Read, { kind: 'list' }> & { separator: string };

const marker = 'key-names/';

/** Returns the address to which the stage sends its reply to this request. */
export const replyAddress = (from: Address, { ask }: Request): Address =>
  'separator' in ask && ask.kind === 'list' ? marker + JSON.stringify([from, ask]) : from;

/** Returns the client and the reply for it. Removes the values if the client has asked for names. */
export function replyForClient(to: Address, reply: Reply): [Address, Reply] {
  if (typeof to !== 'string' || !to.startsWith(marker)) return [to, reply];
  const [client, read]: [Address, KeyNamesRead] = JSON.parse(to.slice(marker.length));
  const { answer } = reply;
  if (answer.kind !== 'read') return [client, reply];
  const pairs = keyNames(answer.pairs, read).map((key) => ({
    key,
    value: '',
    flags: 0,
    createIndex: 0,
    modifyIndex: 0,
  }));
  return [client, { ...reply, answer: { ...answer, pairs } }];
}

/** Returns the keys of sorted pairs. Shortens each key to the first separator after the prefix, and removes duplicates. */
function keyNames(pairs: readonly Pair[], { prefix, separator }: KeyNamesRead): string[] {
  const keys = pairs.map(({ key }) => {
    const at = separator === '' ? -1 : key.indexOf(separator, prefix.length);
    return at < 0 ? key : key.slice(0, at + separator.length);
  });
  return keys.filter((key, i) => key !== keys[i - 1]);
}
