/**
 * Simplifies a run in which an expected event never happened: uses a faster network, fewer faults and fewer nodes. Keeps the time
 * without faults at the end, because the event can only be expected then.
 */
import type { Address, Shape } from '@weekend/protocol';
import { type Fault, type Network, type Options, reliableNetwork, simulate } from '@weekend/simulator';
import { type Budget, minimizeList } from '@weekend/simulator/shrink';
import { type CreateRun, runSimulation, type SimulateOptions } from '../run.ts';
import { failureKind } from './failure-kind.ts';
import { limitTurns, RunTooLong } from './limit-turns.ts';

/** Options that replace those of the run. */
interface Instead {
  nodes: readonly Address[];
  network: Network | 'by hand';
  plan: readonly Fault[];
}

/** Every message takes the same time, so that endless behaviour repeats in equal rounds. */
const even: Network = { delay: { min: 5, max: 5 } };

/** Up to this number of handler calls, a simpler run may be longer than the failed one: stopped nodes make no calls. */
const shortRunTurns = 2_000;

/** Tries smaller versions of a run that failed after `turns` handler calls. The budget is a number of handler calls too. */
export function shrinkLivenessFailure<S extends Shape>(
  seed: number,
  make: CreateRun<S>,
  kind: string,
  turns: number,
  budget: Budget,
): SimulateOptions<S> {
  let best: Instead = { nodes: [], network: 'by hand', plan: [] };
  const { fewest = best.nodes.length } = make(seed, (options) => {
    best = { nodes: Object.keys(options.nodes), network: options.network ?? reliableNetwork, plan: options.plan ?? [] };
    return simulate(options);
  });
  const maxTurns = Math.max(turns, shortRunTurns);
  const adopt = (instead: Instead): Instead | undefined => {
    if (budget.left <= 0) return undefined;
    try {
      const run = make(seed, (options) => simulate(limitTurns(changed(options, instead), maxTurns)));
      const failure = runSimulation(run);
      budget.left -= run.sim.turns;
      if (!failure || failureKind(failure) !== kind) return undefined;
    } catch (error) {
      if (error instanceof RunTooLong) budget.left -= maxTurns;
      // The test needs a node that was left out (RangeError), or reads the state of a node whose restart was left out (TypeError).
      else if (!(error instanceof RangeError || error instanceof TypeError)) throw error;
      return undefined;
    }
    best = instead;
    return instead;
  };
  if (best.network !== 'by hand') for (const network of [even, reliableNetwork]) if (adopt({ ...best, network })) break;
  const end = Math.max(...best.plan.map(({ at }) => at));
  const wholeAgain = best.plan.filter(({ at }) => at === end);
  minimizeList(
    best.plan.filter(({ at }) => at < end),
    (part) => adopt({ ...best, plan: [...part, ...wholeAgain] }) && part,
    budget,
  );
  for (const node of [...best.nodes].reverse())
    if (best.nodes.length > fewest)
      adopt({ ...best, nodes: best.nodes.filter((each) => each !== node), plan: best.plan.filter(isNotOf(node)) });
  return (options) => simulate(changed(options, best));
}

function changed<S extends Shape>(options: Options<S>, { nodes, network, plan }: Instead): Options<S> {
  return { ...options, nodes: pickNodes(options.nodes, nodes), network, plan };
}

export const pickNodes = <S extends Shape>(nodes: Options<S>['nodes'], only: readonly Address[]): Options<S>['nodes'] =>
  Object.fromEntries(Object.entries(nodes).filter(([node]) => only.includes(node)));

const isNotOf =
  (node: Address) =>
  (fault: Fault): boolean => {
    if ('node' in fault) return fault.node !== node;
    if (fault.kind === 'partition') return !fault.groups.flat().includes(node);
    return fault.kind === 'cut' || fault.kind === 'join' ? fault.from !== node && fault.to !== node : true;
  };
