/** Runs a stage 09 file in a simulated cluster in which one member crashes or pauses. */
import { type Gossip, gossipNode, type Membership, pushPullInterval } from '@weekend/gossip';
import type { Protocol } from '@weekend/protocol';
import { type Simulation, simulate } from '@weekend/simulator';
import { type Frame, frameTime, memberCount, quietTime, type Recording, type Story } from './recording.ts';

export const recordCrash = (gossip: Membership): Recording => record(gossip, 'crash');

export const recordPause = (gossip: Membership): Recording => record(gossip, 'pause');

const names = Array.from({ length: memberCount }, (_, i) => `n${i + 1}`);
const subject = 8;
const subjectName = names[subject] as string;

/** The duration of each recording in milliseconds. */
const duration: Record<Story, number> = { crash: 16_000, pause: 10_000 };

/** How long the member does not respond in the recording `pause`, in milliseconds. */
const pause = 3_000;

function record(gossip: Membership, story: Story): Recording {
  let news: [number, number][] = [];
  const sim = simulate<Gossip>({
    seed: 3,
    nodes: Object.fromEntries(names.map((name) => [name, acquainted(gossip)])),
    afterTurn(from, _sim, { sends }) {
      for (const { to, message } of sends)
        if (message.updates?.some((update) => update.kind !== 'event' && update.member === subjectName))
          news.push([names.indexOf(from), names.indexOf(to)]);
      return undefined;
    },
  });
  const frames: Frame[] = [];
  while (sim.now < duration[story]) {
    if (sim.now === quietTime) sim.suffer({ kind: story, node: subjectName });
    if (sim.now === quietTime + pause && story === 'pause') sim.resume(subjectName);
    sim.run({ until: sim.now + frameTime });
    if (sim.failure) throw sim.failure.error;
    frames.push({ opinions: opinionsOf(sim), news });
    news = [];
  }
  return { subject, frames };
}

/** Returns a node that knows all other members from the start. */
function acquainted(gossip: Membership): Protocol<Gossip> {
  const node = gossipNode(gossip);
  return {
    ...node,
    start(me, peers, saved, world) {
      const state = node.start(me, [], saved, world);
      for (const peer of peers) state.members[peer] = { status: 'alive', incarnation: 1, accusers: [] };
      world.setTimer('push-pull', pushPullInterval);
      return state;
    },
  };
}

const opinionsOf = (sim: Simulation<Gossip>): Frame['opinions'] =>
  names.map((name) => sim.state(name)?.members[subjectName]?.status ?? 'dead');
