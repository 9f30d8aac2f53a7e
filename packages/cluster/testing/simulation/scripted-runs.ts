/** Builds the plans and the software of tests that choose their own faults and handlers. */
import type { Stages } from '@weekend/raft';
import { loadSoftware } from '../../src/simulation/load-software.ts';
import { type Fault, type Plan, planOf } from '../../src/simulation/plan.ts';
import { referenceLineup } from '../../src/simulation/reference-lineup.ts';
import type { Software } from '../../src/simulation/run-context.ts';

export const references: Software = await loadSoftware(referenceLineup);
export const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);
export const fault = (at: number, kind: Fault['kind'], target: Fault['target'], duration = 60_000): Fault => ({
  at,
  kind,
  target,
  duration,
});

export const planWith = (nodes: number, ...faults: Fault[]): Plan => ({
  ...planOf(1),
  ...{
    nodes,
    faults,
    firstStart: 'prepared',
    steps: [],
    hasMembership: true,
    hasSnapshots: false,
    firstIndex: 0,
    probes: [],
    keepsRemovedNodes: false,
    requests: ['write'],
    clients: 3,
    maxPause: 60,
    duration: 3_000,
  },
  limits: { compactAfter: 50, chunkSize: 1_000, maxEntriesSize: 2 ** 20 },
});

export const withHandlers = <Name extends keyof Stages>(
  name: Name,
  handlers: Partial<NonNullable<Stages[Name]>>,
): Software => ({
  ...references,
  stages: { ...references.stages, [name]: { ...references.stages[name], ...handlers } },
});
