/** All texts of stage 12 in English. This file defines the ids of its milestones. */
import type { StageTexts } from '../../texts/texts.ts';
import { events } from './events.en.ts';
import { mistakes } from './mistakes.en.ts';

export const en = {
  title: 'Scheduling',
  milestones: {
    'bin-packing': {
      title: 'A task starts only on a machine on which it fits, and the fullest machine has the best score',
      rule: 'Borg §3.2; Nomad: the bin-packing score is (20 − 10^freeCpu − 10^freeMemory) / 18',
      hints: [
        'A task needs CPU and memory. Can free memory replace missing CPU?',
        'In the formula, `freeCpu` is a fraction from 0 to 1. A fraction of which total? Before or after the task has started?',
        'Calculate the score of a machine that is full after the task has started. The result must be 1. For a machine that is half full, it is 0.760.',
      ],
    },
    affinity: {
      title: 'Tasks of one job stay apart, and tasks prefer machines with the right labels',
      rule: 'Nomad: the score is the mean of the parts that apply',
      hints: [
        'The final score is a mean. Which scores apply to this machine, and how many are there?',
        'Anti-affinity applies only if a task of the same job already runs on the machine. Do you count the new task too?',
        'Add the anti-affinity only if the job already runs on the machine, and count the new task too. Divide the sum of the matching weights by the sum of the absolute values of all weights.',
      ],
    },
    'few-candidates': {
      title: 'The scheduler compares a few machines and takes the best',
      rule: 'Borg §3.4; Nomad: compare only the first `limit` machines on which the task fits',
      hints: [
        'The limit counts candidates. Is a machine a candidate if the task does not fit on it?',
        'When can the search stop? And what is the result if the search reaches the end of the list first?',
        'Count only the machines that fit, and stop after `limit` of them. Start with the first one as the best, because a score can be below 0.',
      ],
    },
    'one-pass': {
      title: 'One pass starts important tasks first and never uses a resource twice',
      rule: 'Borg §3.2: tasks get the resources that are still free, from high to low priority',
      hints: [
        'Two tasks start in the same pass. When you place the second task, have you already subtracted what the first one uses?',
        'If a large task has to wait, what happens to the smaller tasks behind it?',
        'Follow the free CPU of one machine through the calls. Each start subtracts the CPU of a task once, and each end adds it back once, even if `finish` is called twice.',
      ],
    },
    'optimistic-commit': {
      title: 'A plan from an old snapshot starts only the tasks that still fit',
      rule: 'Omega §3.4: check each placement against the machines as they are now',
      hints: [
        'The plan was made earlier. Which state of the machines decides now whether a task fits?',
        'Two tasks of the same plan can need the same machine. Does the check of the second task include the resources of the first?',
        'Start each task that fits before you check the next one. After a conflict in the mode `all-or-nothing`, finish the tasks that you have started, and return the whole plan.',
      ],
    },
    preemption: {
      title: 'An important task evicts only less important tasks, and no more than necessary',
      rule: 'Borg §2.5: priority and preemption',
      hints: [
        'Which tasks may the new task evict? What about a task with the same priority?',
        'First imagine the machine without any of these tasks. Does the new task fit? If so, which of them can stay after all?',
        'Calculate the room that is left with the new task and without all less important tasks. Then keep each of these that still fits, beginning with the most important one.',
      ],
    },
    'batch-sampling': {
      title: 'The tasks of a job share their probes',
      rule: 'Sparrow §3: a job probes two workers per task, and uses those with the shortest queues',
      hints: [
        'A job with 3 tasks probes 6 workers. Can one of the tasks use a worker that was probed for another?',
        '`draws` can contain a worker twice. How many different workers does the job need?',
        'Remove repeated workers from `draws` before you take two per task. Pair each worker with its queue length, and sort the pairs by length, as numbers.',
      ],
    },
    'late-binding': {
      title: 'A worker requests its next task when it has a free slot',
      rule: 'Sparrow §3: late binding',
      hints: [
        'A job reserves twice as many slots as it has tasks. What does the worker do when the job has no task left?',
        'Every call of `requestTask` can take a task from the job. When must the calls stop?',
        'Remove one reservation at a time from the front, and ask its job for a task. Return at the first task, and leave the other reservations in the list.',
      ],
    },
  },
  events,
  mistakes,
} satisfies StageTexts;
