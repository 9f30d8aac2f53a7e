/** The events of stage 12 as sentences, in English. */
export const events = {
  'size-of-one-cpu': '1 CPU and {memory} GB of memory',
  'size-of-cpus': '{cpu} CPUs and {memory} GB of memory',
  'machine-has': 'Machine {id} has {size} free.',
  'task-needs': 'Task {id} needs {size}.',
  'task-uses': 'Task {id} runs on {machine} and uses {size}.',
  'task-priority': 'Its priority is {priority}.',
  'placement-of': '{task} on {machine}',
  'scheduler-called': 'The test calls `{call}` with {args}.',
  'scheduler-returns': '`{call}` returns {result}.',
  'reservations-left': '`nextTask` returns {result} and leaves the reservations {left}.',
  'task-requested': '`nextTask` calls `requestTask` for job {job} and gets {result}.',
} as const;
