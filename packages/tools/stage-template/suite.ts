/** The hidden tests of stage NN: one for each milestone. A test passes unless a `check` fails. */
import { checkHandlers, type Millis } from '@weekend/protocol';
import { type Options, reliableNetwork, type Simulation } from '@weekend/simulator';
import { type Check, createCheck } from '../../grading/src/check.ts';
import { formatAnyProtocol } from '../../grading/src/failures/format-events.ts';
import { trySeeds } from '../../grading/src/seeds.ts';
import type { MilestoneTest, MilestoneTests } from '../../grading/src/suite.ts';
import type { Functions, Types } from './solution.ts';
import { en } from './texts.ts';

const check: Check<typeof en> = createCheck(en);

export const tests: MilestoneTests<Functions, typeof en> = {
  // This run ends before the first retry, so it passes without step 2.
  replies: testCluster(50, () => ({ plan: [{ at: 0, kind: 'partition', groups: [['n1', 'n2'], ['n3']] }] })),
  retries: testCluster(10_000, () => ({ network: { ...reliableNetwork, loss: 0.2 } })),
};

/** Returns a test that runs three nodes with many seeds. `checkHandlers` finds clocks and variables outside the state. */
function testCluster(
  duration: Millis,
  faultsOf: (seed: number) => Pick<Options<Types>, 'network' | 'plan'>,
): MilestoneTest<Functions> {
  return (stage, randomOptions) =>
    trySeeds<Types>(randomOptions, (seed, simulate) => {
      const node = checkHandlers(stage);
      // To test a rule after each event, call `check` in the option `afterTurn`. A text that it returns fails no test.
      const sim = simulate({ seed, nodes: { n1: node, n2: node, n3: node }, ...faultsOf(seed) });
      const act = (): void => {
        // `steps` ends a run in which the messages multiply.
        sim.run({ until: duration, steps: 5_000 });
        checkNodes(sim);
      };
      return { sim, act, story: formatAnyProtocol };
    });
}

function checkNodes(sim: Simulation<Types>): void {
  for (const node of sim.nodes)
    for (const peer of sim.nodes.filter((each) => each !== node)) {
      const waitingFor = sim.state(node)?.waitingFor;
      const isWaiting = Array.isArray(waitingFor) && waitingFor.includes(peer);
      if (sim.isCut(node, peer)) check(isWaiting, 'stopped-waiting', { node, peer });
      else check(!isWaiting, 'still-waiting', { node, peer, ms: sim.now });
    }
}
