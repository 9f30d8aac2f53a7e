import { describe, expect, test } from 'vitest';
import { checkNetwork, type Network, randomDelivery, unreliableNetwork } from './network-settings.ts';
import { Random } from './random.ts';

const randomDeliveries = (network: Network, count = 10_000) => {
  const random = new Random(1, 'fates');
  return Array.from({ length: count }, () => randomDelivery(network, random));
};

describe('a network', () => {
  test('that is calm delivers every message once, within its delay', () => {
    for (const { first, second } of randomDeliveries({ delay: { min: 1, max: 10 } })) {
      expect(first).toBeGreaterThanOrEqual(1000);
      expect(first).toBeLessThanOrEqual(10_000);
      expect(second).toBe(undefined);
    }
  });

  test('loses, duplicates and delays about the given share of messages', () => {
    const drawn = randomDeliveries(unreliableNetwork);
    const share = (count: number) => count / drawn.length;
    expect(share(drawn.filter(({ first }) => first === undefined).length)).toBeCloseTo(0.05, 1);
    expect(share(drawn.filter(({ second }) => second !== undefined).length)).toBeCloseTo(0.05, 1);
    expect(share(drawn.filter(({ first = 0 }) => first > 100_000).length)).toBeCloseTo(0.02, 1);
  });

  test('that loses more messages does not change the delay of the others, so a seed stays comparable', () => {
    const [withoutLoss, withLoss] = [
      randomDeliveries({ ...unreliableNetwork, loss: 0 }),
      randomDeliveries({ ...unreliableNetwork, loss: 0.5 }),
    ];
    for (const [i, { first }] of withLoss.entries()) if (first !== undefined) expect(first).toBe(withoutLoss[i]?.first);
  });

  test('refuses invalid numbers', () => {
    expect(() => checkNetwork({ delay: { min: 5, max: 1 } })).toThrow('Expected 0 ≤ min ≤ max');
    expect(() => checkNetwork({ delay: { min: 1, max: 5 }, loss: 5 })).toThrow('Expected 0 to 1');
  });
});
