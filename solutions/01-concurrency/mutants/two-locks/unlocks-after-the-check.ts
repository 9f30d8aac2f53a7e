/** Releases the locks after it has checked the balance, so two transfers can spend the same money. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';
import { holding } from '../../queues.ts';

export const concurrency: Concurrency = {
  ...reference,

  async transfer(from, to, amount) {
    const [first, second] = from.id < to.id ? [from, to] : [to, from];
    await holding(first, second, async () => {
      if ((await from.read()) < amount) throw new Error('Cannot transfer: the balance is too low');
    });
    await holding(first, second, async () => {
      await from.write((await from.read()) - amount);
      await to.write((await to.read()) + amount);
    });
  },
};
