/** The scenarios for `weekend gossip scenario`. */
import { type PlainKey, t } from '@weekend/messages/t';
import type { Peer } from './peers.ts';
import type { StudentProcess } from './student-process.ts';

interface ScenarioContext {
  peers: readonly Peer[];
  student: StudentProcess;
  printLine(line: string): void;
  /** Waits until the condition is true. Ends the scenario if this takes longer than `within` milliseconds. */
  expect(what: string, condition: () => Promise<boolean>, within?: number): Promise<void>;
}

export interface GossipScenario {
  name: string;
  summary: Extract<PlainKey, `gossip-scenario-${string}`>;
  /** Returns the member list to show, if no peer is left to provide it. */
  run(context: ScenarioContext): Promise<string | undefined>;
}

const join: GossipScenario = {
  name: 'join',
  summary: 'gossip-scenario-join',
  async run({ peers, student, expect }) {
    const { name } = student;
    const [first] = peers as [Peer];
    await first.sendEvent('deploy', 'v42');
    await expect(t('gossip-expects-event-in', { from: first.name, name }), async () => {
      const view = await student.view();
      return view?.events.some((event) => event.name === 'deploy' && event.payload === 'v42') ?? false;
    });
    await student.ask({ kind: 'event', name: 'hello', payload: name });
    await expect(t('gossip-expects-event-out', { name }), async () => peers.every((peer) => peer.hasReceived('hello')));
    const countTimeouts = (): number => peers.reduce((sum, peer) => sum + (peer.countTimeouts?.(name) ?? 0), 0);
    // On a busy computer, an earlier suspicion of a correct member can have expired.
    const earlierTimeouts = countTimeouts();
    await student.ask({ kind: 'leave' });
    // The provided code sends Serf's leave intent. After it, an agent also lists a member as left that only fell silent.
    const hasLeft = async () => (await allList(peers, name, 'left')) && countTimeouts() === earlierTimeouts;
    await expect(t('gossip-expects-left', { name }), hasLeft);
  },
};

/** With Lifeguard, a member without acks probes up to eight times more slowly, and an unconfirmed suspicion lasts 24 seconds. */
const detectionTimeout = 60_000;

const crash: GossipScenario = {
  name: 'crash',
  summary: 'gossip-scenario-crash',
  async run({ peers, student, printLine, expect }) {
    const { name } = student;
    const readMembers = async () => (await student.view())?.members ?? [];
    async function areDead(...killed: Peer[]): Promise<boolean> {
      const members = await readMembers();
      return killed.every((peer) => members.find((each) => each.name === peer.name)?.status === 'dead');
    }
    function kill(peer: Peer): void {
      peer.kill();
      printLine(t('gossip-kills', { member: peer.name }));
    }
    const [last, others] = [peers.at(-1) as Peer, peers.slice(0, -1)];
    kill(last);
    await expect(t('gossip-expects-dead', { name, member: last.name }), () => areDead(last));
    // The others may have reported that failure. Without them, only the member's own probes can detect one.
    for (const peer of others) kill(peer);
    await expect(t('gossip-expects-detected', { name }), () => areDead(...others), detectionTimeout);
    return (await readMembers()).map((each) => `${each.name}  ${each.status}`).join('\n');
  },
};

/** A refutation needs a few probes of one second each. */
const refutationTimeout = 15_000;

const pause: GossipScenario = {
  name: 'pause',
  summary: 'gossip-scenario-pause',
  async run({ peers, student, printLine, expect }) {
    const { name } = student;
    await student.pause();
    printLine(t('gossip-pauses', { name }));
    await expect(t('gossip-expects-suspected', { name }), async () => peers.some((peer) => peer.hasSuspected(name)));
    await student.resume();
    printLine(t('gossip-resumes', { name }));
    // `serf members` lists a suspect as alive too, so only the member's own update shows the refutation.
    const isRefuted = async (): Promise<boolean> =>
      ((await student.view())?.announced ?? 0) > 1 && (await allList(peers, name, 'alive'));
    await expect(t('gossip-expects-refuted', { name }), isRefuted, refutationTimeout);
  },
};

export const scenarios: readonly GossipScenario[] = [join, crash, pause];

export async function allList(peers: readonly Peer[], member: string, status: string): Promise<boolean> {
  const statuses = await Promise.all(peers.map((peer) => peer.statusOf(member)));
  return statuses.every((each) => each === status);
}
