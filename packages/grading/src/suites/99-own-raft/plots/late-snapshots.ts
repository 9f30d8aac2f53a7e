/** The leader compacts while messages from or to some followers are late. */
import type { Address, Shape } from '@weekend/protocol';
import type { Packet } from '@weekend/simulator';
import type { Driver } from '../driver.ts';
import { limits } from '../limits.ts';
import { elect } from './steps.ts';

/** With this many new requests, a snapshot deletes at least one of them. */
const many = limits.maxKept + 1;

/** `plan`: 2, 3 and 4 play a bad moment each. Any other number shuffles the late messages. */
export function delayMessages(driver: Driver, plan: number): void {
  const { sim, random, majority } = driver;
  const [leader, ...followers] = random.shuffled(sim.nodes) as [Address, ...Address[]];
  const early = followers.slice(0, majority - 1);
  const late = followers.slice(majority - 1);
  const durations = [2, 3, 4].includes(plan) ? [70, limits.maxHeartbeat + 20] : [25, 60];
  const held: Packet<Shape>[] = [];
  /** Sends `count` writes. Returns the messages of `senders` and those to `receivers`, which do not arrive. */
  const write = (count: number, senders: readonly Address[], receivers: readonly Address[]): Packet<Shape>[] => {
    const start = held.length;
    for (let i = 0; i < count; i++) driver.clients.send(leader, 'append');
    driver.run(random.pick(durations), () => {
      const packets = sim.packets.filter(({ from, to }) => senders.includes(from) || receivers.includes(to));
      for (const packet of packets) sim.drop(packet);
      held.push(...packets);
      return false;
    });
    return held.slice(start);
  };

  elect(driver, leader, sim.nodes);
  if (plan === 2) {
    // The late followers get a snapshot although they have its entries and one more. Then their replies about that entry arrive.
    const first = write(many, followers, []);
    const second = write(1, followers, early);
    driver.repeat(first.filter(({ from }) => early.includes(from)));
    driver.compact(leader);
    write(0, followers, early);
    driver.repeat(second.filter(({ from }) => late.includes(from)));
  } else if (plan === 3 || plan === 4) {
    // 3: a snapshot arrives after its follower has applied more. 4: its reply arrives after the leader's next snapshot.
    const missEntries = plan === 4 ? late : [];
    const replies = write(many, late, missEntries).filter(({ to }) => to === leader);
    driver.compact(leader);
    const delayed = write(0, late, plan === 3 ? late : []);
    driver.repeat(replies.toReversed());
    write(many, [], missEntries);
    driver.compact(leader);
    driver.repeat(delayed);
  } else
    for (let round = 0; round < 8; round++) {
      const pick = (nodes: readonly Address[], rate: number): Address[] => nodes.filter(() => random.happens(rate));
      write(random.pick([0, 1, 2, many]), pick(followers, 0.5), pick(followers, 0.3));
      for (const node of pick([leader, ...pick(followers, 0.3)], 0.6)) driver.compact(node);
      const node = random.pick(followers);
      driver.repeat(random.shuffled(held.filter(({ from, to }) => from === node || to === node).slice(-12)));
    }
}
