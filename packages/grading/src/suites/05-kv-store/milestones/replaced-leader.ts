/** Replaces the leader n1 without its knowledge, and delivers the replies that were on their way to it. */
import type { Address } from '@weekend/protocol';
import type { Message } from '@weekend/raft';
import { put } from '../client-requests.ts';
import type { Cluster, MessageFilter } from '../cluster.ts';
import type { ClientRequest } from '../sent-requests.ts';

/**
 * Separates `few` from the other nodes, which elect another leader and write x=new. Only messages that match `kept`
 * stay in the network.
 */
export function replaced(cluster: Cluster, few: readonly Address[], kept?: MessageFilter): void {
  const others = cluster.sim.nodes.filter((node) => !few.includes(node));
  if (kept) cluster.loses((packet) => !kept(packet));
  cluster.disconnects(...few);
  const leader = others[0] as Address;
  cluster.elects(leader);
  cluster.puts(leader, put('x', 'new'));
}

/** Delivers the delayed replies `ms` milliseconds after a read. They must not confirm this read. */
export function ignoresLateReplies(cluster: Cluster, read: ClientRequest, ms: number, kind?: Message['kind']): void {
  cluster.passes(ms);
  lateRepliesCome(cluster, kind);
  cluster.isFresh(read, 'new');
}

/** Delivers the delayed replies, and nothing else that would inform the old leader about the new one. */
export function lateRepliesCome(cluster: Cluster, kind: Message['kind'] = 'ConfirmLeaderReply'): void {
  const held = cluster.sim.packets.filter(({ to, message }) => message.kind === kind && to === 'n1');
  for (const packet of held) cluster.sim.deliver(packet);
  cluster.passes(5);
}
