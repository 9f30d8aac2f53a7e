/**
 * Simulates a whole cluster for one plan. The stages, `runNode` and the HTTP routes are real. Time, the network and the
 * disks are simulated. A thread can run only one plan at a time, because the run replaces the global timers.
 */
import { findMissingFeatures } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import { replaceGlobals } from './computer/replace-globals.ts';
import { SimulatedCluster } from './computer/simulated-cluster.ts';
import { VirtualTime } from './computer/virtual-time.ts';
import { Phases } from './phases.ts';
import type { Plan } from './plan.ts';
import type { RunContext, RunResult, Software } from './run-context.ts';

const maxEvents = 1_000_000;
const maxDetailLength = 1_000;

/** `script` replaces the phases of the run. Tests use it for one fixed sequence. */
export async function runPlan(
  plan: Plan,
  software: Software,
  script?: (cluster: SimulatedCluster) => Promise<undefined>,
): Promise<RunResult> {
  const time = new VirtualTime();
  const result: RunResult = { events: [], nodes: {}, acknowledgedWrites: 0 };
  let isDone = false;
  const run: RunContext = {
    plan,
    software,
    hasIndexes: !findMissingFeatures(software.stages.keyValue).has('flags'),
    time,
    faultsEnd: 0,
    cost: { saved: 0, sent: 0, elections: 0 },
    record: (kind, nodes, duration = 0) => result.events.push({ at: time.now, kind, nodes, duration }),
    fail(kind, detail = '') {
      result.problem ??= { kind, detail: detail.slice(0, maxDetailLength) };
    },
    end(excess) {
      result.excess = excess;
      isDone = true;
    },
  };
  const onError = (error: unknown) => run.fail('node-stops', String(error instanceof Error ? error.stack : error));
  const cluster = new SimulatedCluster(run);
  const phases = new Phases(cluster);
  (script?.(cluster) ?? phases.run()).then((excess) => {
    if (excess) result.excess = excess;
    isDone = true;
  }, onError);

  const restoreGlobals = replaceGlobals(time, new Random(plan.seed, 'globals'));
  await time.run(() => isDone || result.problem !== undefined || time.eventCount > maxEvents).catch(onError);
  restoreGlobals();

  if (!isDone) run.fail('too-many-events');
  for (const { id, process, state } of cluster.nodes) result.nodes[id] = process ? state : null;
  result.acknowledgedWrites = phases.clients.calls.filter(
    ({ request, end }) => request.kind === 'put' && end?.response.text === 'true',
  ).length;
  return result;
}
