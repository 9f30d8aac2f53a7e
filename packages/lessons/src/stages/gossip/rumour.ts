/** The scene of dissemination: one member's news spreads through a large cluster. */
import { type Gossip, gossipNode, type Membership, probeInterval } from '@weekend/gossip';
import type { Protocol } from '@weekend/protocol';
import { simulate } from '@weekend/simulator';
import type { RumourPeriod } from '../../scenes/picture.ts';
import type { Scene } from '../../scenes/scene.ts';
import { knowingAll } from './members.ts';

const memberCount = 30;
const maxPeriods = 8;

/** Ends a period in which the members never stop replying to each other. */
const maxSteps = 1_000;

const names = Array.from({ length: memberCount }, (_, i) => `n${i + 1}`);

/** The member that the news is about. It has left, so it does not run. */
const subject = `n${memberCount + 1}`;

export const rumour: Scene<Membership> = {
  begins: ['selectUpdates'],
  play(stage) {
    const periods = spread(stage);
    const informed = periods.at(-1)?.informed.length;
    const outcome = informed === memberCount ? 'after' : informed === 1 ? 'before' : undefined;
    const picture = { kind: 'rumour', memberCount, periods } as const;
    return outcome && { outcome, values: { periods: periods.length - 1 }, picture };
  },
};

/** Gives n1 the news, and runs until all members know it. The first period only shows the start. */
function spread(stage: Membership): RumourPeriod[] {
  const informed = new Set([0]);
  const senders = new Map<string, string>();
  let [sent, deliveries] = [0, [] as [number, number][]];
  const node = withoutPushPull(knowingAll(gossipNode(stage)));
  const sim = simulate<Gossip>({
    seed: 1,
    nodes: Object.fromEntries([...names, subject].map((name) => [name, node])),
    afterTurn(name, running, { sends }) {
      const member = names.indexOf(name);
      if (running.state(name)?.members[subject]?.status === 'left' && !informed.has(member)) {
        informed.add(member);
        deliveries.push([names.indexOf(senders.get(name) ?? name), member]);
      }
      sent += sends.length;
      for (const { to, message } of sends)
        if (!senders.has(to) && message.updates?.some(({ kind }) => kind === 'left')) senders.set(to, name);
      return undefined;
    },
  });
  sim.crash(subject);
  const updates = [{ kind: 'left', member: subject, incarnation: 1, from: subject } as const];
  sim.deliver(sim.inject(subject, 'n1', { kind: 'gossip', updates }));
  const periods: RumourPeriod[] = [{ informed: [0], deliveries: [], sent: 0 }];
  while (informed.size < memberCount && periods.length <= maxPeriods) {
    sim.run({ until: sim.now + probeInterval, steps: maxSteps });
    if (sim.failure) throw sim.failure.error;
    periods.push({ informed: [...informed], deliveries, sent });
    [sent, deliveries] = [0, []];
  }
  return periods;
}

/** An exchange of full lists would spread the news without the student's code. */
const withoutPushPull = (node: Protocol<Gossip>): Protocol<Gossip> => ({
  ...node,
  start(me, peers, saved, world) {
    const state = node.start(me, peers, saved, world);
    world.clearTimer('push-pull');
    return state;
  },
});
