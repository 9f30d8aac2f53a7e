/** Finds the cycle of dependencies with the most serious anomaly in Adya's classification. */
import type { DependencyGraph, Edge, EdgeKind } from './dependency-graph.ts';

const data: readonly EdgeKind[] = ['ww', 'wr', 'rw', 'next'];

/** The anomalies that a cycle can show, with Adya's names. The most serious one is first. */
const cycles = [
  { name: 'G0', kinds: ['ww', 'next'], rw: 'any' },
  { name: 'G1c', kinds: ['ww', 'wr', 'next'], rw: 'any' },
  { name: 'G-single', kinds: data, rw: 'one' },
  { name: 'G-nonadjacent', kinds: data, rw: 'nonadjacent' },
  { name: 'G2-item', kinds: data, rw: 'any' },
] as const;

/**
 * The maximum number of edges that the search for the most serious anomaly may visit. When it is reached, a less
 * serious anomaly may be reported, but the verdict does not change.
 */
const stepsForTheName = 20_000_000;

export function findWorstCycle(graph: DependencyGraph): { name: string; cycle: Edge[] } | undefined {
  for (const suffix of ['', '-realtime']) {
    const time: readonly EdgeKind[] = suffix === '' ? [] : ['realtime'];
    if (!graph.hasCycle([...data, ...time])) continue;
    for (const { name, kinds, rw } of cycles) {
      const budget = { steps: stepsForTheName / cycles.length };
      const cycle = graph.findCycle([...kinds, ...time], rw, budget);
      if (cycle !== undefined) return { name: name + suffix, cycle };
    }
  }
  return undefined;
}
