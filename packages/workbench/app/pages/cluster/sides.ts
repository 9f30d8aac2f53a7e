/** The sides of a partitioned network. */
import type { ClusterView, NodeState } from '../../../server/http-types.ts';

/** Returns no side if all nodes are connected. The nodes that are in no group form one side. */
export function listSides({ nodes, groups }: ClusterView): ClusterView['groups'] {
  const rest = nodes.map(({ id }) => id).filter((id) => !groups.flat().includes(id));
  const sides = [...groups, rest].filter((side) => side.length > 0);
  return sides.length > 1 ? sides : [];
}

/** Returns a text such as `n1 | n2, n3`, or an empty text. */
export const formatSides = (view: ClusterView): string =>
  listSides(view)
    .map((side) => side.join(', '))
    .join(' | ');

/** Returns whether at least half of the voters are stopped, paused or on another side than this node. */
export function isWithoutMajority(view: ClusterView, node: string, { voters }: NodeState): boolean {
  const side = listSides(view).find((each) => each.includes(node));
  const all = typeof voters === 'string' ? voters.split(',') : view.nodes.map(({ id }) => id);
  const peers = view.nodes.filter(({ id }) => id !== node && all.includes(id));
  const unreachable = peers.filter(({ id, life }) => life !== 'running' || (side && !side.includes(id)));
  return unreachable.length >= all.length / 2;
}
