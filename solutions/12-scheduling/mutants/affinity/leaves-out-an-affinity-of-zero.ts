/** Leaves the affinity out of the mean if no label matches. Then a machine without the label can beat one with it. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,
  score(machine, task) {
    const hasMatch = task.affinities.some(({ label }) => machine.labels.includes(label));
    return reference.score(machine, hasMatch ? task : { ...task, affinities: [] });
  },
};
