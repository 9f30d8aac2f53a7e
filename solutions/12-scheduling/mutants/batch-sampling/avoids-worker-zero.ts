/** Probes worker 0 only if there are too few other workers. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,

  probe: (draws, tasks) => reference.probe([...draws.filter(Boolean), ...draws], tasks),
};
