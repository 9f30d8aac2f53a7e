/**
 * Keeps a store from applying the first write of a session twice. If the store has forgotten a session, a later write gets
 * `expired`. But the first write looks like that of a new session, so the client adds an index that shows its age.
 */
import type { LockRequest, NodeReply } from '../locks/lock-messages.ts';
import { minRememberedClients } from '../locks/locks.ts';
import { lastIndex } from '../log.ts';
import type { Extension } from '../rules.ts';
import type { State } from '../state.ts';
import type { Index } from '../term-and-index.ts';
import type { Reply, Request } from './client-messages.ts';
import * as sorted from './sorted-list.ts';

/** The first write of a session has `since`: a committed index after which all entries of this write lie. */
export type DatedRequest = (Request | LockRequest) & { since?: Index };

export const forgottenClientRules: Extension = (inner) => ({
  deliver(node, from, message) {
    const isRequest = message.kind === 'Request' || message.kind === 'LockRequest';
    if (isRequest && node.state.role.kind === 'leader' && mayBeForgotten(node.state, message))
      node.world.send(from, replyFromMemory(node.state, message));
    else inner.deliver(node, from, message);
  },
});

/** A store forgets the session that it has used least recently. Each entry that is not applied yet can add a session. */
function mayBeForgotten({ log, lastApplied, kv, locks }: State, { kind, since }: DatedRequest): boolean {
  if (since === undefined || lastIndex(log) - since < minRememberedClients) return false;
  let newer = lastIndex(log) - lastApplied;
  for (const { usedAt } of kind === 'Request' ? kv.machine.sessions : (locks?.clients ?? []))
    if (usedAt > since) newer++;
  return newer >= minRememberedClients;
}

/** Returns the result of the write if the store still remembers it, and a refusal otherwise. */
function replyFromMemory({ lastApplied, kv, locks }: State, { kind, id }: DatedRequest): Reply | NodeReply {
  const session = sorted.find(kv.machine.sessions, id.session ?? '');
  if (kind === 'Request' && session?.seq === id.seq) return { kind: 'Reply', id, answer: session.answer };
  const client = sorted.find(locks?.clients ?? [], id.session ?? '');
  if (kind === 'LockRequest' && client?.seq === id.seq) return { kind: 'NodeReply', id, answer: client.answer };
  return { kind: 'NodeReply', id, answer: { kind: 'too-old', index: lastApplied } };
}
