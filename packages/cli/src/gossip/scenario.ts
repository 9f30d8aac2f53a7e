/**
 * Runs `weekend gossip scenario NAME`: starts three other members and the student's, plays the scenario, and stops all of them.
 */
import { checkPortsAreFree } from '@weekend/cluster/ports';
import { waitUntil } from '@weekend/cluster/wait-until';
import { didYouMean } from '@weekend/messages/did-you-mean';
import { t } from '@weekend/messages/t';
import { SerfAgent } from '@weekend/serf';
import { UserError } from '@weekend/workshop/errors';
import { type ExitCode, exitCodes } from '@weekend/workshop/exit-codes';
import { interruptible } from '@weekend/workshop/terminal/interrupts';
import { print } from '@weekend/workshop/terminal/output';
import { colorize, wrapText } from '@weekend/workshop/terminal/text';
import { type Peer, startPeers } from './peers.ts';
import { allList, type GossipScenario, scenarios } from './scenarios.ts';
import { StudentProcess } from './student-process.ts';

export interface ScenarioOptions {
  basePort: number;
  lineup?: string;
}

class ScenarioFailed extends Error {}

/** Two ports for each of the three agents, and one for the student's member. */
const portCount = 7;

/** The maximum time for each step, in milliseconds. memberlist declares a member dead sooner than this. */
const longestWait = 40_000;

export async function scenario(name: string, { basePort, lineup }: ScenarioOptions): Promise<ExitCode> {
  const scenario = findScenario(name);
  await checkPortsAreFree(
    Array.from({ length: portCount }, (_, i) => basePort + i),
    t('do-gossip-scenario', { scenario: name }),
  );
  const isSerfInstalled = SerfAgent.isInstalled();
  const startTime = performance.now();
  const report = (line: string) => {
    const time = `${((performance.now() - startTime) / 1000).toFixed(2)} s`.padStart(9);
    print(wrapText(line, `${colorize('dim', time)}  `).join('\n'));
  };
  return interruptible('', async (signal) => {
    let peers: Peer[] = [];
    let student: StudentProcess | undefined;
    const expect = async (what: string, condition: () => Promise<boolean>) => {
      const isFulfilled = await waitUntil(async () => (await condition()) || undefined, {
        within: longestWait,
        every: 50,
        signal,
      });
      if (!isFulfilled) throw new ScenarioFailed(t('gossip-expects', { seconds: longestWait / 1000, what }));
      report(`${colorize('green', '✔')} ${what}`);
    };
    try {
      peers = await startPeers(basePort, isSerfInstalled);
      report(t(isSerfInstalled ? 'gossip-with-agents' : 'gossip-without-agents'));
      const [{ listen: seed }] = peers as [Peer];
      const listen = { host: seed.host, port: basePort + 2 * peers.length };
      student = new StudentProcess(`student-${process.pid}`);
      await student.join({ listen, seed, lineup });
      const joined = student;
      await expect(t('gossip-expects-joined', { name: joined.name }), () => allList(peers, joined.name, 'alive'));
      await scenario.run({ peers, student, printLine: report, expect });
      print(`\n${colorize('green', t('gossip-passed', { scenario: scenario.name }))}`);
      return exitCodes.passed;
    } catch (error) {
      if (!(error instanceof ScenarioFailed)) throw error;
      print(`\n${colorize('red', error.message)}`);
      return exitCodes.failed;
    } finally {
      for (const peer of peers) peer.kill();
      await student?.end();
    }
  });
}

function findScenario(name: string): GossipScenario {
  const names = scenarios.map((each) => each.name);
  const found = scenarios.find((each) => each.name === name);
  if (found) return found;
  throw new UserError(t('gossip-no-scenario', { name, meant: didYouMean(name, names), names: names.join(', ') }));
}
