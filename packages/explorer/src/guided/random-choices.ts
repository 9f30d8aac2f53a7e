/** The random choices that the random runs, the waves and the check of progress share. */
import type { Address } from '@weekend/protocol';
import type { Random } from '@weekend/simulator';
import type { Crash, Driver } from './driver.ts';

/** Removes a random item and returns it. The list must not be empty. */
export const takeAny = <Item>(items: Item[], random: Random): Item =>
  items.splice(random.below(items.length), 1)[0] as Item;

/** Chooses the messages that a crash loses. This matters only with `fifo`, because the other network can lose any message. */
export function chooseCrash({ model, sim }: Driver, kind: Crash['kind'], node: Address, random: Random): Crash {
  if (model.network !== 'fifo') return { kind, node };
  return random.pick([
    { kind, node },
    { kind, node, unsent: random.between(1, sim.nodes.length) },
    { kind, node, handlingFrom: random.pick(sim.nodes) },
  ]);
}
