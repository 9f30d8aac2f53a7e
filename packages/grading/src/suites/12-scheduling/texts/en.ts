/** All texts of stage 12 in English. This file defines the ids of its milestones. */
import type { StageTexts } from '../../../texts/texts.ts';
import { events } from './events.en.ts';
import { mistakes } from './mistakes.en.ts';

export const en = {
  title: 'Scheduling',
  milestones: {
    'bin-packing': {
      title: 'A task needs CPU and memory, and a fuller machine has a better score',
      rule: 'Borg §3.2: a task needs both resources; Nomad: the score is `(20 - 10 ** cpu - 10 ** memory) / 18`',
      hints: [
        'A task needs CPU and memory. Can free memory replace missing CPU?',
        'The formula uses the fractions of the machine’s total CPU and memory that are free after the task has started. A machine that is then half full scores 0.760.',
        'In `fits`, compare both resources with `<=`. In `score`, subtract the task’s CPU from `freeCpu`, and divide by the machine’s `cpu`. Do the same for the memory, and put both fractions into the formula of step 1.',
      ],
    },
    affinity: {
      title: 'A machine gets a penalty if it already runs the job, and its labels count too',
      rule: 'Step 2: the score is the mean of the parts that apply',
      hints: [
        'The final score is a mean. Which scores apply to this machine, and how many are there?',
        'Anti-affinity applies only if a task of the same job already runs on the machine. Affinity applies whenever the task has affinities, even if none of their labels matches.',
        'Begin with the score of step 1. If the job already runs on the machine, add the part `-(collisions + 1) / task.count`. If `task.affinities` is not empty, add a part: the sum of the matching weights, divided by the sum of all absolute weights. Return the mean of these parts.',
      ],
    },
    'few-candidates': {
      title: 'The scheduler compares a few machines and takes the best',
      rule: 'Borg §3.4; Nomad: compare only the first `limit` machines on which the task fits',
      hints: [
        'The limit counts candidates. Is a machine a candidate if the task does not fit on it?',
        'Only a machine with room is a candidate. If the list ends before you have `limit` candidates, the best of those that you have found wins.',
        'Count only the machines that fit, and stop after `limit` of them. Start with the first one as the best, because a score can be below 0. Return the `id` of the best one, or `undefined` if none fits.',
      ],
    },
    'one-pass': {
      title: 'One pass starts important tasks first and never uses a resource twice',
      rule: 'Borg §3.2: tasks get free resources by priority, and give them back when they end',
      hints: [
        'Two tasks start in the same pass. When you place the second task, have you already subtracted what the first one uses?',
        'Each task must see the machines as the earlier tasks have left them. A task that fits nowhere waits, but does not block the tasks behind it.',
        'Sort a copy of the queue from high to low priority. For each task, call `select`, and skip the task if it fits nowhere. Otherwise subtract its CPU and memory, add it to `tasks`, and add its placement to your result. In `finish`, undo this only if the task is on the machine.',
      ],
    },
    'optimistic-commit': {
      title: 'A plan from an old copy is checked before it takes effect',
      rule: 'Omega §3.4: check each placement against the machines as they are now',
      hints: [
        'The plan was made earlier. Which state of the machines decides now whether a task fits?',
        'Each check must see the machines as the earlier tasks of the plan have left them. In the end, exactly the tasks that you do not return must be running.',
        'Reject a placement if its machine is missing or has no room. Start each other task before you check the next one, and return the rejected placements. After a rejection in the mode `all-or-nothing`, call `finish` for the tasks that you have started, and return the whole plan.',
      ],
    },
    preemption: {
      title: 'An important task gets room without needless evictions',
      rule: 'Borg §2.5: priority and preemption',
      hints: [
        'Which tasks may the new task evict? What about a task with the same priority?',
        'First imagine the machine without any of these tasks. Does the new task fit? If so, which of them can stay after all?',
        'Calculate the room that is left with the new task and without all less important tasks. If it is negative, return `undefined`. Keep each of these tasks that still fits, beginning with the most important one, and return the ids of the others.',
      ],
    },
    'batch-sampling': {
      title: 'The tasks of a job share their probes',
      rule: 'Sparrow §3: a job probes two workers per task, and uses those with the shortest queues',
      hints: [
        'A job with 3 tasks probes 6 workers. Can one of the tasks use a worker that was probed for another?',
        'The tasks share all results, so the job takes the 3 shortest of the 6 queues. A worker that occurs twice in `draws` counts only once.',
        'Remove repeated workers from `draws`, and take the first two per task. In `place`, pair each worker with its queue length, sort the pairs by length as numbers, and take one worker per task.',
      ],
    },
    'late-binding': {
      title: 'A worker requests its next task when it has room for one',
      rule: 'Sparrow §3: late binding',
      hints: [
        'A job has twice as many reservations as tasks. What does the worker do when the job has no task left?',
        'A reservation without a task is used up, and the worker tries the next one. It must stop at the first task, because it has room for only one.',
        'Remove one reservation at a time from the front, and ask its job for a task. Return at the first task, and leave the other reservations in the list.',
      ],
    },
  },
  events,
  mistakes,
} satisfies StageTexts;
