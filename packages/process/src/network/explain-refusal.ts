/** Explains the refusals that only an operator can end. */
import type { NodeEvent } from '../node-events.ts';

/** Returns undefined for all other events. */
export function explainRefusal(event: NodeEvent): string | undefined {
  if (event.kind !== 'refused') return undefined;
  const { reason, claims: peer } = event;
  if (reason === 'other-cluster')
    return `${peer} belongs to another cluster. Find out which cluster has your keys, and empty the data folders of the other one. See docs/RECOVERY.md.`;
  if (reason === 'replaced')
    return `${peer} refuses this node, because the member with this name has another data folder. Stop this node, or add it again as docs/RECOVERY.md shows.`;
  return undefined;
}
