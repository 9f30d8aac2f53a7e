/** Of several affinities with the same label, counts only the last one. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,

  score(machine, task) {
    const byLabel = new Map(task.affinities.map((each) => [each.label, each]));
    return reference.score(machine, { ...task, affinities: [...byLabel.values()] });
  },
};
