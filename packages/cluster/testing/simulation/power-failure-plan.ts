/** A plan in which the leader loses its power again and again while clients write. */
import { type Fault, type Plan, planOf } from '../../src/simulation/plan.ts';

const interval = 600;

/** With an odd seed, one node starts alone and a second one is added. With an even seed, all of three nodes lose their power. */
export function powerFailurePlan(seed: number, failures: number): Plan {
  const isAlone = seed % 2 === 1;
  const kind = isAlone ? 'power-failure' : 'blackout';
  const faults = Array.from(
    { length: failures },
    (_, i): Fault => ({ kind, at: interval * (i + 1), duration: 1, target: 0 }),
  );
  if (isAlone) faults.unshift({ kind: 'add', at: 1, duration: 0, target: 0 });
  // The last restart has a slow disk, so that the node leads before its term is durable.
  faults.push({ kind: 'slow-disk', at: interval * failures + 150, duration: 400, target: 0 });
  const duration = interval * (failures + 1);
  return {
    ...planOf(seed),
    nodes: isAlone ? 1 : 3,
    hasMembership: true,
    firstStart: 'prepared',
    steps: [],
    firstIndex: 0,
    probes: [],
    requests: ['write'],
    clients: 3,
    maxPause: 60,
    duration,
    faults,
  };
}
