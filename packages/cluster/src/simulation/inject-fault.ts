/** Applies one fault of a plan to a simulated cluster. */
import type { Millis } from '@weekend/protocol';
import { Random } from '@weekend/simulator';
import type { SimulatedCluster } from './computer/simulated-cluster.ts';
import type { SimulatedNode } from './computer/simulated-node.ts';
import type { Operator } from './operator.ts';
import type { Fault } from './plan.ts';

/** A fault that would end after the plan's duration stays until the run repairs its node. */
export function injectFault(
  cluster: SimulatedCluster,
  operator: Operator,
  { kind, at, duration, target }: Fault,
): void {
  const { run, nodes, network } = cluster;
  // Each fault has its own random numbers, so that it stays the same when other faults are left out.
  const random = new Random(run.plan.seed, `fault ${at}`);
  const node = (target === 'leader' ? cluster.leader : nodes[target % nodes.length]) ?? random.pick(nodes);
  let affected = [node];

  function later(act: () => void, delay: Millis = duration): void {
    if (run.time.now + delay < run.plan.duration) run.time.after(delay, act);
  }

  function setForDuration<T, K extends keyof T>(object: T, field: K, faulty: T[K], normal: T[K]): void {
    object[field] = faulty;
    later(() => {
      object[field] = normal;
    });
  }

  /** The disk is slow before the power fails, so that there are unsynced writes to lose. */
  function cutPower(victim: SimulatedNode): void {
    victim.disk.maxSyncTime = random.pick([1, 30, 300]);
    later(() => {
      victim.kill();
      victim.disk.losePower();
      victim.disk.maxSyncTime = 1;
      later(() => victim.start(), kind === 'blackout' ? random.between(1, 300) : duration);
    }, 100);
  }

  switch (kind) {
    case 'crash':
      node.kill();
      later(() => node.start());
      break;
    case 'power-failure':
      cutPower(node);
      break;
    case 'blackout':
      affected = [...nodes];
      nodes.forEach(cutPower);
      break;
    case 'partition':
      affected = [...new Set([node, random.pick([node, random.pick(nodes)])])];
      for (const { id } of affected) {
        network.sides.set(id, at);
        later(() => network.sides.delete(id));
      }
      break;
    case 'stalled-disk':
      setForDuration(node.disk, 'isStalled', true, false);
      break;
    case 'slow-disk':
      setForDuration(node.disk, 'maxSyncTime', random.pick([20, 200]), 1);
      break;
    case 'pause':
      if (node.process) node.process.held ??= [];
      later(() => node.resume());
      break;
    case 'loss':
      affected = [...nodes];
      setForDuration(network, 'losesMessages', true, false);
      break;
    case 'reordering':
      affected = [...nodes];
      setForDuration(network, 'reordersMessages', true, false);
      break;
    default:
      void operator.change(kind, node);
      return;
  }
  const hasDuration = kind !== 'blackout' && at + duration < run.plan.duration;
  run.record(
    kind,
    affected.map(({ id }) => id),
    hasDuration ? duration : 0,
  );
}
