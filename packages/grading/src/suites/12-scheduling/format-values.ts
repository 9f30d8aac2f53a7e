/** Shows machines, tasks and results in a few characters. The notation is the same in every language. */

import type { Machine, Placement, Task } from '@weekend/scheduling';
import type { Resources } from '../../failures/failing-input.ts';

/** Returns, for example, `m1: freeCpu 2/4, freeMemory 1/8, labels ssd, tasks t1 t2`. */
export function formatMachine(machine: Machine): string {
  const { id, cpu, memory, freeCpu, freeMemory } = machine;
  const sizes = [`freeCpu ${round(freeCpu)}/${cpu}`, `freeMemory ${round(freeMemory)}/${memory}`];
  return `${id}: ${[...sizes, ...machineDetails(machine)].join(', ')}`;
}

function machineDetails({ labels, tasks }: Machine): string[] {
  const parts: string[] = [];
  if (labels.length > 0) parts.push(`labels ${labels.join(' ')}`);
  if (tasks.length > 0) parts.push(`tasks ${tasks.map((task) => task.id).join(' ')}`);
  return parts;
}

/** Returns, for example, `t1: cpu 1, memory 2, priority 3, job a, count 4, affinities ssd=50 gpu=-10`. */
export const formatTask = (task: Task): string =>
  `${task.id}: ${[`cpu ${task.cpu}`, `memory ${task.memory}`, ...taskDetails(task)].join(', ')}`;

function taskDetails({ priority, job, count, affinities }: Task): string[] {
  const parts: string[] = [];
  if (priority !== 0) parts.push(`priority ${priority}`);
  if (count > 1) parts.push(`job ${job}, count ${count}`);
  if (affinities.length > 0)
    parts.push(`affinities ${affinities.map(({ label, weight }) => `${label}=${weight}`).join(' ')}`);
  return parts;
}

/** Returns the row of a machine or a task in the picture of a failure. */
export function rowOf(item: Machine | Task): Omit<Resources, 'isMarked'> {
  const { id, cpu, memory } = item;
  if (!('freeCpu' in item)) return { id, amounts: [cpu, memory], note: taskDetails(item).join(', ') };
  return {
    id,
    amounts: [item.freeCpu, item.freeMemory].map(round),
    totals: [cpu, memory],
    note: machineDetails(item).join(', '),
  };
}

const maxItems = 12;
const maxLength = 100;

/** Shows machines and tasks by their ids. The value can be anything, because a student's function returned it. */
export function formatValue(value: unknown): string {
  if (Array.isArray(value)) {
    const items = value.slice(0, maxItems).map(formatValue);
    return `[${items.join(', ')}${value.length > maxItems ? `, … ${value.length} in all` : ''}]`;
  }
  if (isPlacement(value)) return `${value.task.id}@${value.machine}`;
  if (typeof value === 'number') return String(round(value));
  if (typeof value === 'object' && value !== null) {
    const { id } = value as { id?: unknown };
    return typeof id === 'string' ? id : (value.constructor?.name ?? 'object');
  }
  return String(value).slice(0, maxLength);
}

export const isPlacement = (value: unknown): value is Placement =>
  typeof value === 'object' &&
  value !== null &&
  typeof (value as Placement).machine === 'string' &&
  typeof (value as Placement).task?.id === 'string';

const round = (value: number): number => Math.round(value * 1000) / 1000;
