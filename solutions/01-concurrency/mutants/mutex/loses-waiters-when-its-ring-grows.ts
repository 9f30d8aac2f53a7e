/** Loses waiting callers if a long queue forms after earlier ones have left. Seen in github.com/bufbuild/protocompile/pull/588. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';
import { callOnce, createFaultyRing, running } from '../../queues.ts';

export const concurrency: Concurrency = {
  ...reference,

  mutex() {
    const waiting = createFaultyRing<() => void>();
    let held = false;
    const acquire = async () => {
      if (held) await new Promise<void>((turn) => waiting.push(turn));
      held = true;
      return callOnce(() => {
        const next = waiting.shift();
        if (next) next();
        else held = false;
      });
    };
    return { acquire, run: running(acquire) };
  },
};
