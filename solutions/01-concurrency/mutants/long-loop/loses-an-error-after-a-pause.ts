/** Continues in a callback after a pause. An error in this callback does not reach the caller. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';

export const concurrency: Concurrency = {
  ...reference,

  longLoop: (world, count, step) =>
    new Promise((resolve) => {
      let index = 0;
      const runSteps = () => {
        const start = world.now;
        while (index < count && world.now - start < 15) step(index++);
        if (index === count) resolve();
        else void world.wait(0).then(runSteps);
      };
      runSteps();
    }),
};
