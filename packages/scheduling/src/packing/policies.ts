/** A policy for comparison with bin packing. It has the same type as the student's `select`. */
import type { Machine, Scheduling, Task } from '../stage.ts';

/** Chooses a random machine with room. The machines are already in random order, so this is the first one with room. */
export const takeRandom: Scheduling['select'] = (machines, task) =>
  machines.find((machine) => hasRoom(machine, task))?.id;

const hasRoom = ({ freeCpu, freeMemory }: Machine, { cpu, memory }: Task): boolean =>
  cpu <= freeCpu && memory <= freeMemory;
