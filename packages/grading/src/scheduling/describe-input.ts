/** Describes the machines and tasks of one call in sentences, with only the fields that the function needs. */
import type { Machine, Task } from '@weekend/scheduling';
import { event } from './check.ts';

export function describeMachine(call: string, { id, labels, tasks, ...amounts }: Machine): string[] {
  const hasLabels = usesScore(call) && labels.length > 0;
  const own = [
    event('machine-has', { id, ...amounts }),
    hasLabels && event('machine-labels', { labels: labels.join(', ') }),
  ];
  const running = ['score', 'finish', 'preempt'].includes(call) ? tasks : [];
  return [join(own), ...running.map((each) => describeTask(call, each, id))];
}

export function describeTask(call: string, { affinities, ...task }: Task, machine?: string): string {
  return join([
    machine ? event('task-uses', { ...task, machine }) : event('task-needs', task),
    (call === 'preempt' || call === 'schedule') && event('task-priority', task),
    usesScore(call) && task.count > 1 && event('task-job', task),
    ...(usesScore(call) && !machine ? affinities.map((each) => event('task-affinity', each)) : []),
  ]);
}

const usesScore = (call: string): boolean => call === 'score' || call === 'select';

const join = (sentences: readonly (string | false)[]): string => sentences.filter(Boolean).join(' ');
