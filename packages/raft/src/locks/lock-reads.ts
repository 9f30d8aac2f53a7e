/**
 * Reads sessions and runs read-only transactions without a log entry (§8). The node passes a consistent read to the
 * key-value stage. When the stage replies, the node's data is up to date, and the real result replaces the reply.
 *
 * The stage remembers the sender of each waiting read. So the real request travels inside the sender's address, and the
 * node needs no list of its own that could differ from the stage's.
 */
import type { Address, World } from '@weekend/protocol';
import type { Reply, Request } from '../kv/client-messages.ts';
import type { Node } from '../rules.ts';
import type { Raft, State } from '../state.ts';
import type { LockOperation, LockRequest } from './lock-messages.ts';
import { readLocks } from './locks.ts';

const prefix = 'lock-read/';

export function startLockRead(node: Node, from: Address, { id, ask }: LockRequest): void {
  const read: Request = { kind: 'Request', id, ask: { kind: 'get', key: prefix, mode: 'consistent' } };
  node.rules.deliver(node, prefix + JSON.stringify([from, ask]), read);
}

/** Returns whether `startLockRead` has created this address. */
export const isLockReader = (address: Address): boolean => typeof address === 'string' && address.startsWith(prefix);

export function finishLockRead(state: State, reader: Address, reply: Reply, world: World<Raft>): void {
  const [client, ask]: [Address, LockOperation] = JSON.parse(reader.slice(prefix.length));
  if (reply.answer.kind === 'read')
    world.send(client, { kind: 'NodeReply', id: reply.id, answer: readLocks(state, ask) });
  else world.send(client, reply);
}
