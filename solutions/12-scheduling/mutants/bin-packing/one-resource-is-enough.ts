/** Compares both resources, but joins the results with `||`. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,
  fits: (machine, task) => task.cpu <= machine.freeCpu || task.memory <= machine.freeMemory,
};
