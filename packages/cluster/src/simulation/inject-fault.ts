/** Applies one fault of a plan to a simulated cluster. */
import type { Address, Millis } from '@weekend/protocol';
import { Random } from '@weekend/simulator';
import type { SimulatedCluster } from './computer/simulated-cluster.ts';
import type { Cut } from './computer/simulated-network.ts';
import type { SimulatedNode } from './computer/simulated-node.ts';
import type { Operator } from './operator/operator.ts';
import type { CutKind, Fault } from './plan.ts';

/** How long a node may run with other flags: long enough to win an election. */
const otherFlagsTime: Millis = 500;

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
    if (run.time.now + delay < run.faultsEnd) run.time.after(delay, act);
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
    case 'deaf':
    case 'mute':
    case 'partial-cut': {
      const other = random.pick(nodes);
      if (kind === 'partition' && random.happens(0.5)) affected = [...new Set([node, other])];
      const cut = cutOf(
        kind,
        affected.map(({ id }) => id),
        other.id,
      );
      for (const { id } of affected) {
        network.cuts.set(id, cut);
        later(() => network.cuts.delete(id));
      }
      break;
    }
    case 'repeated-messages':
      affected = [...nodes];
      setForDuration(network, 'repeatsMessages', true, false);
      break;
    case 'other-flags':
      if (!node.state.role || node.hasLostData || at + otherFlagsTime >= run.plan.duration) return;
      node.kill();
      node.start({ nodes: [node.id] });
      run.time.after(otherFlagsTime, () => {
        node.kill();
        node.start();
      });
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
  const hasDuration = !['blackout', 'other-flags'].includes(kind) && at + duration < run.plan.duration;
  run.record(
    kind,
    affected.map(({ id }) => id),
    hasDuration ? duration : 0,
  );
}

/** Returns the cut between the nodes in `group` and the others. After a partial cut, they still reach `friend`. */
export const cutOf =
  (kind: CutKind, group: readonly Address[], friend: Address): Cut =>
  (from, to) => {
    if (group.includes(from) === group.includes(to)) return false;
    if (kind === 'partial-cut') return from !== friend && to !== friend;
    return kind === 'partition' || group.includes(kind === 'deaf' ? to : from);
  };
