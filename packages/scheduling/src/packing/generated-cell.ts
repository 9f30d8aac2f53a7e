/** A generated cell for diagrams and experiments: equal machines, and tasks whose sizes differ as much as in real clusters. */
import type { Random } from '@weekend/simulator';
import type { Machine, Task } from '../stage.ts';

export interface Cell {
  machines: Machine[];
  tasks: Task[];
}

const machineSize = { cpu: 32, memory: 128 };

/**
 * `load`: the CPUs that the tasks need, as a share of all CPUs. `wholeMachines`: the number of additional tasks, at the
 * end of the list, that each need a whole machine.
 */
export function drawCell(random: Random, machineCount: number, load: number, wholeMachines = 0): Cell {
  const machines = Array.from({ length: machineCount }, (_, i): Machine => {
    const { cpu, memory } = machineSize;
    return { id: `m${i + 1}`, labels: [], cpu, memory, freeCpu: cpu, freeMemory: memory, tasks: [] };
  });
  const tasks: Task[] = [];
  const add = (cpu: number, memory: number) => {
    const id = `t${tasks.length + 1}`;
    tasks.push({ id, job: id, count: 1, priority: 0, cpu, memory, affinities: [] });
  };
  for (let needed = 0; needed < load * machineCount * machineSize.cpu;) {
    const cpu = random.pick([1, 1, 2, 2, 4, 4, 8, 12]);
    add(cpu, cpu * random.pick([1, 2, 4, 6]));
    needed += cpu;
  }
  for (let i = 0; i < wholeMachines; i++) add(machineSize.cpu, machineSize.memory);
  return { machines, tasks };
}
