/** How a network delivers messages. Messages overtake each other if their delays differ. */
import type { Millis } from '@weekend/protocol';
import { type Micros, micros } from './clock.ts';
import type { Random } from './random.ts';

export interface Network {
  /** The time from sending to arrival. */
  delay: Range;
  /** The share of lost messages, 0 to 1. */
  loss?: number;
  /** The share of messages that arrive twice. */
  duplication?: number;
  /** The share of messages with a long delay, and this delay. They can arrive in a later term. */
  late?: { share: number; delay: Range };
}

interface Range {
  min: Millis;
  max: Millis;
}

/** Delivers each message exactly once. */
export const reliableNetwork: Network = { delay: { min: 1, max: 10 } };

/** Loses, repeats and delays messages often enough that every run contains all of these. */
export const unreliableNetwork: Network = {
  delay: { min: 1, max: 30 },
  loss: 0.05,
  duplication: 0.05,
  late: { share: 0.02, delay: { min: 200, max: 3000 } },
};

/** The delay of each copy of a message: no copy if it is lost, two if it is duplicated. */
export interface DeliveryTimes {
  first: Micros | undefined;
  second: Micros | undefined;
}

/**
 * Decides at random when a message arrives, and whether it is lost or duplicated. Always draws the same number of random
 * numbers, so a higher loss does not change the delays of other messages.
 */
export function randomDelivery(network: Network, random: Random): DeliveryTimes {
  const { delay, loss = 0, duplication = 0, late } = network;
  const lost = random.happens(loss);
  const duplicated = random.happens(duplication);
  const isLate = random.happens(late?.share ?? 0);
  const first = randomDelay(late && isLate ? late.delay : delay, random);
  const second = randomDelay(delay, random);
  return { first: lost ? undefined : first, second: duplicated ? second : undefined };
}

function randomDelay({ min, max }: Range, random: Random): Micros {
  return random.between(micros(min), micros(max));
}

/** Throws if a value is out of range. */
export function checkNetwork(network: Network): void {
  const ranges = [network.delay, ...(network.late ? [network.late.delay] : [])];
  for (const { min, max } of ranges)
    if (!(min >= 0 && max >= min && Number.isFinite(max)))
      throw new RangeError(`Cannot create a network with a delay of ${min} to ${max} ms. Expected 0 ≤ min ≤ max`);
  for (const share of [network.loss ?? 0, network.duplication ?? 0, network.late?.share ?? 0])
    if (!(share >= 0 && share <= 1))
      throw new RangeError(`Cannot create a network that loses or repeats a share of ${share}. Expected 0 to 1`);
}
