/** Says what has happened to the user's last write. */
import { client, majorityOf, type NodeView, type RunEvent, type View } from '../../../run/index.ts';
import type { Words } from '../../messages/en.ts';

type Texts = Words['playground'];

export function describeLastWrite(
  events: readonly RunEvent[],
  view: View,
  w: Texts,
  isPlaying: boolean,
): string | undefined {
  const crashed = new Set<string>();
  for (const { reply, lost, byHand, update } of events.toReversed()) {
    if (update?.kind === 'crashed' || update?.kind === 'threw') crashed.add(update.node);
    if (reply) return w.replied(reply.from, reply.answer);
    const write = lost.find(({ from }) => from === client);
    if (write) return w.writeLost(write.to, write.why === 'down');
    if (byHand?.action.kind === 'ask')
      return explainWait(byHand.action.node, view, crashed, w) ?? w.noReplyYet(isPlaying);
  }
  return undefined;
}

/** Returns undefined if the run shows no reason why the write to this node waits. `crashed`: the crashes since the write. */
function explainWait(
  address: string,
  { nodes, packets, cuts }: View,
  crashed: ReadonlySet<string>,
  w: Texts,
): string | undefined {
  const node = nodes.find((each) => each.address === address);
  const isOnItsWay = packets.some(({ from, to }) => from === client && to === address);
  if (isOnItsWay && node?.condition === 'down') return w.writeWillBeLost(address);
  if (!isOnItsWay && crashed.has(address)) return w.writeGetsNoReply(address);
  if (node?.condition === 'paused') return w.writeWaitsForNode(address);
  if (node?.role !== 'leader') return undefined;

  const isCut = (from: string, to: string): boolean => cuts.some((cut) => cut.from === from && cut.to === to);
  const canReply = (peer: NodeView): boolean =>
    peer.condition === 'up' && !isCut(address, peer.address) && !isCut(peer.address, address);
  const followers = nodes.filter((peer) => peer !== node && canReply(peer)).length;
  const needed = majorityOf(nodes.length);
  const isUncommitted = isOnItsWay || node.commitIndex < node.log.length;
  return isUncommitted && followers + 1 < needed
    ? w.writeWaitsForMajority(address, followers, needed, nodes.length)
    : undefined;
}
