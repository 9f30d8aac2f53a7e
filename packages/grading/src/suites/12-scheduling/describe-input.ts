/** Describes the machines and tasks of one call in sentences, with only the fields that the function needs. */
import type { Machine, Task } from '@weekend/scheduling';
import { event } from './check.ts';
import type { Size } from './texts/values.ts';

export function describeMachine(call: string, { id, tasks, freeCpu, freeMemory }: Machine): string[] {
  const running = ['score', 'finish', 'preempt'].includes(call) ? tasks : [];
  const free = event('machine-has', { id, size: describeSize({ cpu: freeCpu, memory: freeMemory }) });
  return [free, ...running.map((each) => describeTask(call, each, id))];
}

export function describeTask(call: string, task: Task, machine?: string): string {
  const values = { id: task.id, size: describeSize(task) };
  const text = machine ? event('task-uses', { ...values, machine }) : event('task-needs', values);
  return ['preempt', 'schedule'].includes(call)
    ? `${text} ${event('task-priority', { priority: task.priority })}`
    : text;
}

const describeSize = ({ cpu, memory }: Size): string =>
  cpu === 1 ? event('size-of-one-cpu', { memory }) : event('size-of-cpus', { cpu, memory });
