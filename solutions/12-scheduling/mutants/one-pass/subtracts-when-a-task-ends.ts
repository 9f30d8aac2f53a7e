/** Updates both resources in `finish`, but with the wrong sign. */
import type { Scheduling } from '@weekend/scheduling';
import { scheduling as reference } from '../../scheduling.ts';

export const scheduling: Scheduling = {
  ...reference,
  finish(machine, taskId) {
    const { freeCpu, freeMemory } = machine;
    reference.finish(machine, taskId);
    machine.freeCpu = freeCpu - (machine.freeCpu - freeCpu);
    machine.freeMemory = freeMemory - (machine.freeMemory - freeMemory);
  },
};
