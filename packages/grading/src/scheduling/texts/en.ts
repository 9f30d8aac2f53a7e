/**
 * All texts of stage 12 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */
import type { StageTexts } from '../../texts/texts.ts';
import type { ScoreParts } from '../expected-score.ts';
import type { ResultType } from '../result-types.ts';

const resultTypes: Record<ResultType, string> = {
  boolean: '`true` or `false`',
  number: 'a number',
  machine: 'the id of a machine, or `undefined` if the task fits on no machine',
  placements: 'an array of placements, each with a `task` and the id of a `machine`',
  ids: 'an array with the ids of tasks, or `undefined`',
  workers: 'an array with the numbers of workers',
  task: 'the task that `requestTask` returned, or `undefined`',
};

const resources = { cpu: 'CPU', memory: 'memory' };

const list = (items: readonly string[]): string => (items.length > 0 ? items.join(', ') : 'none');

const scoreNames = { binPacking: 'bin packing', antiAffinity: 'anti-affinity', affinity: 'affinity' };

const listScores = (parts: ScoreParts): string =>
  Object.entries(parts)
    .map(([name, score]) => `${scoreNames[name as keyof ScoreParts]} ${score.toFixed(3)}`)
    .join(', ');

export const en = {
  title: 'Scheduling',
  milestones: {
    'bin-packing': {
      title: 'A task starts only on a machine on which it fits, and the fullest machine has the best score',
      rule: 'Borg §3.2; Nomad’s bin-packing score, (20 − 10^freeCpu − 10^freeMemory) / 18',
      hints: [
        'A task needs CPU and memory. Can free memory replace missing CPU?',
        'In the formula, `freeCpu` is a fraction from 0 to 1. A fraction of which total? Before or after the task has started?',
        'Calculate the score of a machine that is full after the task has started. The result must be 1. For a machine that is half full, it is 0.760.',
      ],
    },
    affinity: {
      title: 'Tasks of one job stay apart, and tasks prefer machines with the right labels',
      rule: 'Nomad: anti-affinity −(collisions + 1) / count; affinity Σ matching weights / Σ |weights|; the score is the mean',
      hints: [
        'The final score is a mean. Which scores apply to this machine, and how many are there?',
        'Anti-affinity applies only if a task of the same job already runs on the machine. Do you count the new task too?',
        'A weight can be negative. What does the formula do with the sign in the numerator, and what in the denominator?',
      ],
    },
    'few-candidates': {
      title: 'The scheduler compares a few machines and takes the best',
      rule: 'Nomad’s candidate limit; Borg §3.4, relaxed randomization',
      hints: [
        'The limit counts candidates. Is a machine a candidate if the task does not fit on it?',
        'When can the search stop? And what is the result if the search reaches the end of the list first?',
        'A score can be below 0. Which value does your best score have before the first comparison?',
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
      rule: 'Omega §3.4: optimistic concurrency control',
      hints: [
        'The plan was made earlier. Which state of the machines decides now whether a task fits?',
        'Two tasks of the same plan can need the same machine. Does the check of the second task include the resources of the first?',
        'In the mode `all-or-nothing`, a conflict can appear at the last placement. What happens to the tasks that you have already started?',
      ],
    },
    preemption: {
      title: 'An important task evicts only less important tasks, and no more than necessary',
      rule: 'Borg §2.5: priority and preemption',
      hints: [
        'Which tasks may the new task evict? What about a task with the same priority?',
        'First imagine the machine without any of these tasks. Does the new task fit? If so, which of them can stay after all?',
        'For each task that you evict, check: if only this one stays, does the new task still fit? Begin with the most important one.',
      ],
    },
    'batch-sampling': {
      title: 'The tasks of a job share their probes',
      rule: 'Sparrow §3: batch sampling places m tasks on the least loaded of 2m workers',
      hints: [
        'A job with 3 tasks probes 6 workers. Can one of the tasks use a worker that was probed for another?',
        '`draws` can contain a worker twice. How many different workers does the job need?',
        'On paper, list each worker with its queue length, and sort the list by length. Does your code compare the lengths as numbers, not as strings? Does each length still belong to its worker after sorting?',
      ],
    },
    'late-binding': {
      title: 'A worker requests its next task when it has a free slot',
      rule: 'Sparrow §3: late binding',
      hints: [
        'A job reserves twice as many slots as it has tasks. What does the worker do when the job has no task left?',
        'Every call of `requestTask` can take a task from the job. When must the calls stop?',
        'Compare `reservations` before and after the call. Which reservations were used, and which ones must stay for the next free slot?',
      ],
    },
  },
  events: {
    'machine-has': 'Machine {id} has {freeCpu} of {cpu} CPUs and {freeMemory} of {memory} GB of memory free.',
    'machine-labels': 'Its labels are: {labels}.',
    'task-needs': 'Task {id} needs {cpu} CPU and {memory} GB of memory.',
    'task-uses': 'Task {id} runs on {machine} and uses {cpu} CPU and {memory} GB.',
    'task-priority': 'Its priority is {priority}.',
    'task-job': 'Its job "{job}" has {count} tasks.',
    'task-affinity': 'Its affinity for "{label}" has the weight {weight}.',
    'placement-of': '{task} on {machine}',
    'scheduler-called': 'The test calls `{call}` with {args}.',
    'scheduler-returns': 'Your code returns {result}.',
    'task-requested': 'Your code calls `requestTask` for job {job} and gets {result}.',
  },
  mistakes: {
    'wrong-type': ({ call, type, returned }: { call: string; type: ResultType; returned: string }) => ({
      found: `\`${call}\` returned ${returned}.`,
      expected: `${resultTypes[type]}.`,
      hint: 'Compare your result with its type in `packages/scheduling/src/stage.ts`. Does every path return one?',
    }),
    'changed-argument': ({
      call,
      argument,
      isOnlySorted,
    }: {
      call: string;
      argument: string;
      isOnlySorted?: boolean;
    }) => ({
      found: `\`${call}\` changed its argument \`${argument}\`.`,
      expected: `\`${argument}\` stays as it was, because the caller still uses it.`,
      hint: 'Which line changes this argument? Look for an assignment, or for `sort`, `shift` or `splice`, also in the functions that you call.',
      isNote: isOnlySorted === true,
    }),
    'fits-without-room': (values: { resource: 'cpu' | 'memory'; free: number; needed: number }) => ({
      found: `\`fits\` returned true, but the task needs ${values.needed} ${resources[values.resource]} and the machine has ${values.free} left.`,
      expected: 'false, because a task needs enough CPU and enough memory.',
      hint: 'Do you compare both resources with what is free now?',
    }),
    'refuses-a-task-that-fits': ({ isExact }: { isExact: boolean }) => ({
      found: '`fits` returned false, but the machine has enough free CPU and memory.',
      expected: isExact
        ? 'true, because a task can use all of the CPU or memory that is free.'
        : 'true, because both resources are enough.',
      hint: 'Which fields do you compare? What if they are equal, or 0?',
    }),
    'wrong-packing-score': (values: { score: number; expected: number; freeCpu: number; freeMemory: number }) => ({
      found: `\`score\` returned ${values.score.toFixed(3)}.`,
      expected: `${values.expected.toFixed(3)}, because ${share(values.freeCpu)} of the CPU and ${share(values.freeMemory)} of the memory are free after the task has started.`,
      hint: 'Print your two fractions, and compare them with these. Then compare the formula.',
    }),
    'wrong-score': ({ score, expected, parts }: { score: number; expected: number; parts: ScoreParts }) => ({
      found: `\`score\` returned ${score.toFixed(3)}.`,
      expected: `${expected.toFixed(3)}, the mean of the scores that apply: ${listScores(parts)}.`,
      hint: 'Print each of your scores, and compare it with this list. Is one different, missing or extra? By what do you divide their sum?',
    }),
    'machine-overlooked': ({ machine }: { machine: string }) => ({
      found: `\`select\` returned undefined, but the task fits on ${machine}.`,
      expected: 'a machine on which the task fits, even if it is late in the list or has a low score.',
      hint: 'Which machines count towards the limit, and which of them wins? A score can be 0 or negative.',
    }),
    'unknown-machine': ({ call, machine }: { call: string; machine: string }) => ({
      found: `\`${call}\` returned the machine "${machine}", which is not in the list.`,
      expected: 'the id of one of the given machines.',
    }),
    'selected-without-room': ({ machine }: { machine: string }) => ({
      found: `\`select\` returned ${machine}, but the task does not fit on this machine.`,
      expected: 'a machine on which the task fits, or undefined if there is none.',
      hint: 'Do you check `fits` for the machine that you return? What do you return if no machine has room?',
    }),
    'not-a-candidate': ({
      machine,
      limit,
      candidates,
    }: {
      machine: string;
      limit: number;
      candidates: readonly string[];
    }) => ({
      found: `\`select\` returned ${machine}, which is not ${limit === 1 ? 'the first machine' : `one of the first ${limit} machines`} on which the task fits.`,
      expected: limit === 1 ? `${list(candidates)}.` : `one of these machines: ${list(candidates)}.`,
      hint: 'Count the machines with room that your code compares. Does it stop after the first `limit` of them?',
    }),
    'better-candidate': (values: { machine: string; score: number; better: string; betterScore: number }) => ({
      found: `\`select\` returned ${values.machine}, which has a score of ${values.score.toFixed(5)}.`,
      expected: `${values.better}, which has a score of ${values.betterScore.toFixed(5)}.`,
      hint: 'Print the score of each of the first `limit` machines with room. Do you compare all of them, and keep the highest?',
    }),
    'left-waiting': ({ task, machine }: { task: string; machine: string }) => ({
      found: `\`schedule\` did not start ${task}.`,
      expected: `${task} starts on ${machine}. A task with a higher priority starts first. If the priorities are equal, the order of the queue decides.`,
      hint: 'In which order does your loop take the tasks? Does each one get its own call of `select`, with the current machines?',
    }),
    'started-without-room': ({ task, machine }: { task: string; machine: string }) => ({
      found: `${task} started on ${machine}. With the tasks in the correct order, it does not fit there.`,
      expected:
        'a task starts only if the tasks before it leave enough resources, in the order of priority and then of arrival.',
    }),
    'not-the-selected-machine': ({ task, machine, selected }: { task: string; machine: string; selected: string }) => ({
      found: `${task} started on ${machine}.`,
      expected: `${selected}, because \`select\` chooses it for ${task} with this \`limit\`.`,
      hint: 'Does each task get its own call of `select`, with the current machines and the given `limit`? In which order do you take the tasks?',
    }),
    'unexpected-placement': ({ call, task }: { call: string; task: string }) => ({
      found: `\`${call}\` returned a placement of "${task}", which was not in the given list or was returned twice.`,
      expected: 'at most one placement for each task of the list.',
    }),
    'wrong-resources': (values: {
      call: string;
      machine: string;
      resource: 'freeCpu' | 'freeMemory';
      free: number;
      expected: number;
    }) => ({
      found: `After \`${values.call}\`, \`${values.resource}\` of ${values.machine} is ${values.free}.`,
      expected: `${values.expected}: the capacity of ${values.machine}, minus what its running tasks use.`,
      hint: '`tasks`, `freeCpu` and `freeMemory` change together, once for each task that really starts or ends. Which change is missing or extra?',
    }),
    'wrong-tasks': (values: {
      call: string;
      machine: string;
      tasks: readonly string[];
      expected: readonly string[];
    }) => ({
      found: `After \`${values.call}\`, the tasks of ${values.machine} are: ${list(values.tasks)}.`,
      expected: `${list(values.expected)}.`,
      hint:
        values.call === 'finish'
          ? 'Do you remove exactly the task with this id? What happens if it is not on the machine?'
          : 'Do you add each started task to `tasks` once? Does a rejected task stay there?',
    }),
    'needless-conflict': ({ tasks }: { tasks: readonly string[] }) => ({
      found: `\`commit\` rejected ${list(tasks)}, but the planned machine has enough free resources.`,
      expected:
        'a rejection only if the task no longer fits on the planned machine, or if this machine has left the cell.',
      hint: '`commit` returns only the rejected placements. Which line adds this one? In the mode `incremental`, one conflict must not reject other placements.',
    }),
    'gang-split': ({ started, rejected }: { started: readonly string[]; rejected: readonly string[] }) => ({
      found: `In the mode all-or-nothing, \`commit\` returned ${list(rejected)} as rejected, but not ${list(started)}.`,
      expected: 'one conflict rejects the whole plan, and `commit` returns all of its placements.',
      hint: 'In this mode, what does your code do with the other placements after a conflict?',
    }),
    'conflict-accepted': ({ task, machine }: { task: string; machine: string }) => ({
      found: `\`commit\` did not return ${task} as rejected, although it cannot start on ${machine}.`,
      expected: 'a rejection if the planned machine has too little room or is missing in `cell`.',
      hint: 'Do you check the planned machine, after the earlier tasks of the plan have started? Do you return each placement that fails this check?',
    }),
    'machine-added-or-removed': ({ machine }: { machine: string }) => ({
      found: `\`commit\` added or removed ${machine} in \`cell\`.`,
      expected: '`cell` has the same machines as before.',
    }),
    'gives-up-too-early': ({ tasks }: { tasks: readonly string[] }) => ({
      found: '`preempt` returned undefined.',
      expected:
        tasks.length > 0
          ? `a list of tasks to evict, because the new task fits without the less important tasks ${list(tasks)}.`
          : 'an empty list, because the new task fits already.',
      hint: 'Before you return undefined, do you add up the free resources and those of all less important tasks?',
    }),
    'unexpected-victim': ({ task }: { task: string }) => ({
      found: `\`preempt\` returned "${task}", which does not run on this machine or was returned twice.`,
      expected: 'ids of tasks that run on the machine, each of them once.',
    }),
    'evicts-an-important-task': (values: { task: string; priority: number; newPriority: number }) => ({
      found: `\`preempt\` evicts ${values.task} with priority ${values.priority} for a task with priority ${values.newPriority}.`,
      expected: 'only tasks with a lower priority are evicted. Otherwise two equal tasks evict each other forever.',
    }),
    'still-no-room': ({ tasks, isPossible }: { tasks: readonly string[]; isPossible: boolean }) => ({
      found: `\`preempt\` returned [${tasks.join(', ')}], but the new task still does not fit.`,
      expected: isPossible
        ? 'enough evicted tasks for the CPU and the memory of the new task.'
        : 'undefined, because all less important tasks together are not enough.',
      hint: 'Add the free resources and those of the evicted tasks. Do you check both CPU and memory? What do you return if they are not enough?',
    }),
    'needless-eviction': ({ task }: { task: string }) => ({
      found: `\`preempt\` evicts ${task}, but the new task also fits if ${task} stays.`,
      expected: 'no task is evicted unnecessarily.',
      hint: 'Do you count the resources that are already free? At the end, do you check for each evicted task whether it can stay?',
    }),
    'evicts-the-wrong-task': ({ task, instead }: { task: string; instead: string }) => ({
      found: `\`preempt\` evicts ${task} and keeps ${instead}, which has a lower priority. Evicting ${instead} instead also frees enough resources.`,
      expected: 'the task with the lowest priority is evicted first.',
      hint: 'In which order does your code evict tasks? Sort them by priority first.',
    }),
    'worker-twice': ({ call, worker }: { call: string; worker: number }) => ({
      found: `\`${call}\` returned worker ${worker} twice.`,
      expected: 'different workers.',
      hint: 'Which line can add a worker that is already in your result?',
    }),
    'unknown-worker': ({ call, worker }: { call: string; worker: number }) => ({
      found: `\`${call}\` returned worker ${worker}, which is not in the given list.`,
      expected: 'workers from the given list.',
      hint: 'Do you return the number of each worker, or its position in the list?',
    }),
    'wrong-number-of-workers': (values: { call: 'probe' | 'place'; workers: number; expected: number }) => ({
      found: `\`${values.call}\` returned a list of length ${values.workers}.`,
      expected: `${values.expected} different workers, ${values.call === 'probe' ? 'two' : 'one'} for each task.`,
      hint: 'How many different workers must this function return? Do you count before or after removing duplicates?',
    }),
    'long-queues': ({ waitsFor, expected }: { waitsFor: number; expected: number }) => ({
      found: `The queues that \`place\` chose contain ${waitsFor} tasks in total.`,
      expected: `at most ${expected}, in the shortest queues of all probed workers.`,
      hint: 'Sort all workers by the lengths of their queues, as numbers, the shortest first. Does each length stay with its worker?',
    }),
    'worker-never-probed': ({ worker }: { worker: number }) => ({
      found: `Worker ${worker} was in \`draws\` in each of these calls, but \`probe\` never returned it.`,
      expected: 'each worker has the same chance, whatever its number.',
      hint: 'Does your code skip worker 0? Keep the order of `draws`: do not sort it, and note that an object sorts its numeric keys.',
    }),
    'biased-probes': ({ mean }: { mean: number }) => ({
      found: `The workers have the numbers 0 to 9999. The mean number of the probed workers is ${mean}.`,
      expected: 'about 5000. Otherwise some workers get most of the tasks.',
      hint: 'Does your code keep the random order of `draws`? Sorting changes it, and so do numbers as the keys of an object.',
    }),
    'task-lost': ({ task, other }: { task: string; other: string }) => ({
      found: `\`nextTask\` requested ${task} and then ${other}, but one slot runs only one task.`,
      expected: 'no further request after the first task.',
      hint: '`requestTask` has returned a task. What does your code do next?',
    }),
    'idle-slot': ({ job }: { job: string }) => ({
      found: `\`nextTask\` returned no task, although job ${job} still has one. Your code skipped or removed a reservation of ${job} without requesting a task.`,
      expected: 'the worker requests tasks until a job returns one. Unused reservations stay in the queue.',
      hint: 'Compare `reservations` before and after the call. Which ones were used, and when did your loop stop?',
    }),
    'wrong-task': ({ task, expected }: { task: string; expected: string }) => ({
      found: `\`nextTask\` returned ${task}.`,
      expected: `${expected}, the result of \`requestTask\`.`,
      hint: '`requestTask` has returned a task. What does your code do next?',
    }),
    'reservation-used-twice': ({ job }: { job: string }) => ({
      found: `The worker requested more tasks from job ${job} than the job has reservations on this worker.`,
      expected:
        'one request for each reservation. A used reservation is removed from the queue, with or without a task.',
      hint: 'Compare `reservations` before and after the call. Which ones were used, and when did your loop stop?',
    }),
    'newer-reservation-first': ({ job, expected }: { job: string; expected: string }) => ({
      found: `\`nextTask\` took a task of job ${job}.`,
      expected: `job ${expected}, because its reservation is older.`,
      hint: 'The oldest reservation is the first in the list. Do you take that one, and keep the others in their order?',
    }),
  },
} as const satisfies StageTexts;

function share(part: number): string {
  return `${Math.round(100 * part)} %`;
}
