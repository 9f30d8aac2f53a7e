/** The English texts of stage 12: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    'bin-packing': {
      before: 'A small task fits on both machines, and your file cannot compare them.',
      after: 'A small task fits on both machines. Your score prefers m1, so m2 stays free for a large task.',
    },
    affinity: {
      before: 'The job web has two tasks, and your score puts both on m1. One crash stops the job.',
      after: 'The job web has two tasks, and your score puts the second one on m2.',
    },
    'few-candidates': {
      before: 'A task fits on an empty machine, but your `select` does not choose it.',
      after:
        'Your `select` uses {one} machines if it compares one per task, {few} if it compares eight, and {all} if it compares all.',
    },
    'one-pass': {
      before: 'A report and the more important shop wait for one machine. Neither starts.',
      after: 'A report and the more important shop wait for one machine. The shop starts, although it came later.',
    },
    'optimistic-commit': {
      before: 'Two schedulers each plan 6 of the 8 CPUs of m1. Neither task starts.',
      harm: 'Two schedulers each plan 6 of the 8 CPUs of m1. Both tasks start, and overload it.',
      after: 'Two schedulers each plan 6 of the 8 CPUs of m1. The first task starts, and the second is rejected.',
    },
    'batch-sampling': {
      before: 'A job needs workers, but `probe` does not choose any yet.',
      after:
        'On average, a job needs {random} ms on random workers, {batch} ms with batch sampling, and {late} ms with late binding.',
    },
  },
  prevents: {
    'bin-packing': 'Without this rule, machines are overloaded, or all are half full and a large task fits nowhere.',
    affinity: 'With a wrong score, tasks more often miss their preferred machines, or all run on one that can fail.',
    'few-candidates':
      'Scoring all machines of a large cluster is slow, and counting full machines as candidates leaves tasks waiting although there is room.',
    'one-pass': 'Without this rule, important tasks wait, or the free resources are wrong and machines are overloaded.',
    'optimistic-commit':
      'A wrong start overloads a machine or wastes room on half of a job, and a wrong list of rejections delays or loses tasks.',
    preemption: 'A wrong eviction wastes work or stops an important task, and a missing one leaves a task waiting.',
    'batch-sampling': 'A job ends with its slowest task, so one long queue delays all of it.',
    'late-binding':
      'Without this rule, a worker stays idle while tasks wait, a task is lost, or an old job waits too long.',
  },
};
