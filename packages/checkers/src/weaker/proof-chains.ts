/**
 * Explains why each access of a chain must come after the previous one: adds a reason to each step. If a reason depends
 * on the order of two other accesses, also adds the chain that proves this order.
 */

import type { Reason } from '../display/format.ts';
import type { Id, Step } from './accesses.ts';
import { type Edges, shortestChain } from './causality.ts';

export type ProofChain = readonly { readonly id: Id; readonly reason: Reason | undefined }[];

/** Returns the given chain first, then those that prove its steps. */
export function proofChains(steps: readonly Step[], added: Edges, chain: readonly Id[]): ProofChain[] {
  const chains: Id[][] = [[...chain]];
  const reasonOf = (a: Id, b: Id): Reason => {
    const edge = added.get(b)?.find(({ from }) => from === a);
    if (edge === undefined) return (steps[b] as Step).saw === a ? 'seen by' : 'same process';
    const shown = edge.since === undefined ? [] : shortestChain(steps, earlier(added, edge.round), ...edge.since);
    if (shown.length > 0 && !chains.some((other) => other.join() === shown.join())) chains.push(shown);
    return edge.reason;
  };
  const result: ProofChain[] = [];
  for (const ids of chains)
    result.push(ids.map((id, at) => ({ id, reason: at === 0 ? undefined : reasonOf(ids[at - 1] as Id, id) })));
  return result;
}

/** The checker adds edges in several rounds. Returns the edges that it added before `round`. */
function earlier(added: Edges, round: number): Edges {
  return new Map([...added].map(([to, edges]) => [to, edges.filter((edge) => edge.round < round)]));
}
