/** Treats a best score of 0 as "no candidate yet", so a worse machine replaces the best one. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,

  select(machines, task, limit) {
    let best: { id: string; score: number } | undefined;
    for (const machine of machines.filter((each) => reference.fits(each, task)).slice(0, limit)) {
      const score = reference.score(machine, task);
      if (!best?.score || score > best.score) best = { id: machine.id, score };
    }
    return best?.id;
  },
};
