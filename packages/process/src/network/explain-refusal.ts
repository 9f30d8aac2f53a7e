/** Explains the refusals that only an operator can end. */
import type { NodeEvent } from '../node-events.ts';

export const otherClusterAdvice =
  'Find out which cluster has your data. Stop the nodes of the other one, and empty their data folders. See docs/OPERATIONS.md.';

/** Returns undefined for all other events. */
export function explainRefusal(event: NodeEvent): string | undefined {
  if (event.kind !== 'refused') return undefined;
  const { reason, claims: peer } = event;
  if (reason === 'other-cluster') return `${peer} belongs to another cluster. ${otherClusterAdvice}`;
  if (reason === 'replaced')
    return `${peer} refuses this node, because the member with this name has another data folder. Stop this node, or add it again as docs/OPERATIONS.md shows.`;
  return undefined;
}
