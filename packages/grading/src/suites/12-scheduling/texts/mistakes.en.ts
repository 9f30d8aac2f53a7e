/** The mistakes of stage 12, in English. */
import { list as join } from '../../../texts/english.ts';
import type { MistakeTexts } from '../../../texts/texts.ts';
import type * as Values from './values.ts';
import { clip, formatArray, formatParts, formatScores, quote } from './values.ts';

export const mayBeObject = (type: Values.ResultType, returned: string): boolean =>
  type !== 'boolean' && type !== 'number' && returned !== 'undefined';

const resultTypes: Record<Values.ResultType, string> = {
  boolean: '`true` or `false`',
  number: 'a finite number',
  machine: 'the id of a machine, or `undefined` if the task fits on no machine',
  placements: 'an array of placements, each with a `task` and the id of a `machine`',
  ids: 'an array with the ids of tasks, or `undefined`',
  workers: 'an array with the numbers of workers',
  task: 'the task that `requestTask` returned, or `undefined`',
};

const partNames = { binPacking: 'Bin packing', antiAffinity: 'Anti-affinity', affinity: 'Affinity' };

const list = (items: readonly (string | number)[], none = 'no task'): string => join(clip(items)) || none;
const count = (amount: number, noun: string): string => `${amount} ${noun}${amount === 1 ? '' : 's'}`;
const named = (noun: string, ids: Values.Ids): string =>
  ids.length === 0 ? `no ${noun}` : `${noun}${ids.length > 1 ? 's' : ''} ${list(ids)}`;
const size = ({ cpu, memory }: Values.Size): string => `${count(cpu, 'CPU')} and ${memory} GB of memory`;

const room = ({ task, machine, needs, free, earlier }: Values.Start): string =>
  `${task} needs ${size(needs)}. ${earlier.length > 0 ? `After the start of ${list(earlier)}, machine` : 'Machine'} ${machine} has ${size(free)} free.`;

function order({ priorities, waiting }: Values.WrongStart): string {
  if (waiting.length > 0) return `There is no room for ${list(waiting)}, but that does not block other tasks. `;
  if (new Set(priorities).size > 1) return 'The highest priority goes first. ';
  return priorities.length > 1 ? 'The priorities are equal, so the order of the queue decides. ' : '';
}

const collisions = ({ count: total, collisions: running }: Values.WrongScore): string =>
  running > 0
    ? `A job has ${total} tasks, and a machine already runs ${running} of them. The test scores this machine for another task of the job.`
    : 'The test scores a machine for a task. The machine runs no task of the same job.';

const affinities = ({ affinities: all, labels }: Values.WrongScore): string =>
  `The task has an affinity ${list(all.map(({ label, weight }) => `for "${label}" with weight ${weight}`))}. The machine has ${named('label', labels.map(quote))}. `;

const choice = ({ limit, candidates, scores }: Values.Choice): string =>
  candidates.length > 1
    ? `With \`limit\` = ${limit}, the machines to compare are ${list(candidates)}. Their scores are ${list(formatScores(scores))}, and the highest score wins.`
    : limit === 1
      ? 'With `limit` = 1, only the first machine on which the task fits counts.'
      : `It is the only machine with room, so it wins even with a low score. Its score is ${formatScores(scores)}.`;

const update = ({ call, machine, tasks, mode, planned = [], rejected = [] }: Values.Update<unknown>): string =>
  mode
    ? `The test called \`commit\` in the mode \`${mode}\`. The plan puts ${named('task', planned)} on ${machine}. \`commit\` ${rejected.length > 0 ? `returned ${list(rejected)} as rejected` : `rejected no task for ${machine}`}.`
    : call === 'finish'
      ? `The test called \`finish\` for task ${list(tasks)}.`
      : `The result of \`${call}\` says that ${named('task', tasks)} started on ${machine}.`;

const preemption = ({ priority, needs, free, evicted }: Values.Preemption): string =>
  `The new task t1 has priority ${priority} and needs ${size(needs)}. The machine has ${size(free)} free. \`preempt\` ${evicted?.length ? `chose to evict ${named('task', evicted)}` : `returned ${evicted ? 'an empty list' : 'undefined'}`}.`;

const workers = ({ call, tasks, given, returned }: Values.Workers): string =>
  `A job has ${count(tasks, 'task')}. \`${call}\` got the ${call === 'probe' ? 'draws' : 'workers'} ${formatArray(given)} and returned ${formatArray(returned)}.`;

const keepsOrder = 'Do you keep the order of `draws`? Sorting changes it, and so do numbers as the keys of an object.';

const reserved = (jobs: Values.Ids): string => `A worker has reservations for ${named('job', jobs.map(quote))}.`;

export const mistakes = {
  'wrong-type': ({ call, type, returned }: { call: string; type: Values.ResultType; returned: string }) => ({
    found: `\`${call}\` returned ${returned}.${mayBeObject(type, returned) && !returned.includes('Object') ? ' This report shows an object by its id.' : ''}`,
    expected: `${resultTypes[type]}.`,
    hint: /^-?(NaN|Infinity)$/.test(returned)
      ? 'Which is the first number in your calculation that is not finite? Dividing by 0, such as by an empty sum, gives NaN or Infinity. Calculating with `undefined` gives NaN.'
      : mayBeObject(type, returned)
        ? 'What is in your result? Have you mixed up an id and its object?'
        : 'Which `return` does this call reach, and with which value? A path without `return` gives `undefined`.',
  }),
  'changed-argument': ({ call, argument }: Values.ChangedArgument) => ({
    found: `\`${call}\` changed the data in its argument \`${argument}\`.`,
    expected: `\`${argument}\` stays as it was, because the caller still uses it.`,
    hint: 'Look for an assignment, or for `sort`, `push` or `splice`. Also look in the functions that you call. A copy of an array still shares its items.',
  }),
  'wrong-fit': ({ free, needs, fits }: Values.Room & { fits: boolean }) => ({
    found: `A machine has ${size(free)} free. A task needs ${size(needs)}. \`fits\` returned ${fits}.`,
    expected: fits
      ? `false, because the machine has too little free ${needs.cpu > free.cpu ? 'CPU' : 'memory'}.`
      : 'true, because the task needs no more than what is free.',
    hint: 'Which numbers does your code compare? The task fits if it needs at most what is free, of CPU and of memory.',
  }),
  'wrong-packing-score': ({
    total,
    free,
    needs,
    score,
    expected,
  }: Values.Room & Values.Scores & { total: Values.Size }) => ({
    found: `A machine has ${size(total)} in total. Of these, ${size(free)} are free. A task needs ${size(needs)}. \`score\` returned ${score.toFixed(3)}.`,
    expected: `${expected.toFixed(3)}. The formula uses the fractions that are free after the task has started: \`cpu\` = ${free.cpu - needs.cpu}/${total.cpu} and \`memory\` = ${free.memory - needs.memory}/${total.memory}.`,
    hint: 'What are your two fractions, and the result of the formula? Does `score` return exactly this result, without another part?',
  }),
  'wrong-score': (v: Values.WrongScore) => ({
    found: `${collisions(v)} ${v.affinities.length > 0 ? affinities(v) : ''}\`score\` returned ${v.score.toFixed(3)}.`,
    expected: `${v.expected.toFixed(3)}, the mean of the parts that apply. ${formatParts(v, (name, part) => `${partNames[name]} is ${part}.`).join(' ')}`,
    hint: 'Are your parts as in the report? If so, what is their sum, and by which number do you divide it?',
  }),
  'wrong-machine': (v: Values.WrongMachine) => ({
    found: `\`select\` got \`limit\` = ${v.limit} and ${named('machine', v.machines)}. The task fits on ${list(v.withRoom, 'no machine')}. \`select\` returned ${v.chosen}.`,
    expected: v.best ? `${v.best}. ${choice(v)}` : 'undefined, because no machine has room for the task.',
    hint: v.best
      ? 'Which machines do you compare, with which scores, and which one do you keep? Compare them with the report. A score can be 0 or negative.'
      : 'For which machines does the task fit, according to your code? What do you return if it fits on none?',
    suspect: 'select',
  }),
  'wrong-start': (v: Values.WrongStart) => ({
    found: `The queue holds ${new Set(v.priorities).size > 1 ? clip(v.queue.map((id, i) => `task ${id} with priority ${v.priorities[i]}`)).join(', then ') : named('task', v.queue)}. The result of \`schedule\` ${v.chosen ? `has ${v.task} on machine ${v.chosen}` : `does not contain ${v.task}`}.`,
    expected: `${v.best ? `the result has ${v.task} on machine ${v.best}` : `${v.task} waits`}. ${v.best && v.chosen ? choice(v) : order(v) + room(v)}`,
    hint: 'For each task, look at the free resources, the machine that you choose, and what you add to your own result. Where do the order, the free resources or the choice first differ from the report?',
    suspect: 'schedule',
  }),
  'unexpected-id': ({ call, id }: { call: string; id: string }) => ({
    found: `The result of \`${call}\` contains "${id}" twice, or "${id}" is not in the arguments.`,
    expected: 'the result uses only the given tasks and machines, and each task at most once.',
    hint: 'Which line adds this item to your result, and where does its value come from?',
  }),
  'wrong-resources': (v: Values.Update<number> & { resource: string }) => ({
    found: `At first, \`${v.resource}\` of machine ${v.machine} was ${v.before}. ${update(v)} Afterwards, \`${v.resource}\` is ${v.after}.`,
    expected: `\`${v.resource}\` ${v.expected === v.before ? `stays ${v.before}, because no resources were taken or freed` : `is ${v.expected}, because ${list(v.tasks)} ${v.call === 'finish' ? `frees ${v.expected - v.before}` : `used up ${v.before - v.expected}`} ${v.resource === 'freeCpu' ? 'CPU' : 'GB'}`}.`,
    hint: `How does \`${v.resource}\` of the machine that you received change? It must fall once for each task that starts, and rise once for each task that is removed.`,
    suspect: v.call,
  }),
  'wrong-tasks': (v: Values.Update<Values.Ids>) => ({
    found: `At first, machine ${v.machine} ran ${named('task', v.before)}. ${update(v)} Afterwards, \`${v.machine}.tasks\` contains ${list(v.after)}.`,
    expected: `\`${v.machine}.tasks\` contains ${list(v.expected)}, because ${v.call !== 'finish' ? `each started task is added once, and ${v.rejected?.length ? 'a rejected task must not start' : 'no other task is added'}` : v.before.length > v.expected.length ? `only ${v.tasks} has ended` : '`finish` ignores a task that is not on the machine'}.`,
    hint:
      v.call === 'finish'
        ? 'What is in `machine.tasks` before and after `finish`? Only the task with exactly this id must be gone. If no task has it, nothing changes.'
        : 'How do the `tasks` of the machine that you received change? In the end, they must include each started task once, and no task that waits or is rejected.',
    suspect: v.call,
  }),
  'needless-conflict': (v: Values.Start & { mode: string }) => ({
    found: `A plan in the mode \`${v.mode}\` puts task ${v.task} on machine ${v.machine}. ${room(v)} \`commit\` returned ${v.task} as rejected.`,
    expected: `${v.task} starts, because it fits. \`commit\` returns only the placements that it rejects.`,
    hint: `Which line adds this placement to your result? ${v.mode === 'incremental' ? 'In this mode, one rejection does not affect the other tasks.' : 'If the whole plan fits, the result is an empty array.'}`,
    suspect: 'commit',
  }),
  'gang-split': ({ started, rejected }: Record<'started' | 'rejected', Values.Ids>) => ({
    found: `\`commit\` got a plan in the mode \`all-or-nothing\`. A part of the plan cannot start. \`commit\` returned ${named('task', rejected)} as rejected, but did not return ${named('task', started)}.`,
    expected:
      '`commit` returns every placement of the plan. In this mode, no task starts if one task is rejected. A part of the job would only take up room.',
    hint: 'In this mode, what does your code do with the other placements after a rejection?',
    suspect: 'commit',
  }),
  'conflict-accepted': (v: Values.Start & { isMissing: boolean; mode?: string }) => ({
    found: `A plan${v.mode ? ` in the mode \`${v.mode}\`` : ''} puts task ${v.task} on machine ${v.machine}. ${v.isMissing ? `Machine ${v.machine} is missing in \`cell\`.` : room(v)} \`commit\` did not return ${v.task} as rejected.`,
    expected: `\`commit\` rejects ${v.task} and returns its placement, because ${v.task} cannot start on ${v.machine}.`,
    hint: v.isMissing
      ? 'What does your code do with a placement if `cell[placement.machine]` is `undefined`?'
      : 'When you check this placement, are the free resources as in the report? Do you return the placement?',
    suspect: 'commit',
  }),
  'machine-added-or-removed': ({ machine }: { machine: string }) => ({
    found: `\`commit\` added or removed ${machine} in \`cell\`.`,
    expected: '`cell` has the same machines as before.',
  }),
  'gives-up-too-early': (v: Values.Preemption & { lower: Values.Ids; left: Values.Size }) => ({
    found: preemption(v),
    expected:
      v.lower.length > 0
        ? `a list of tasks to evict. Evicting the lower-priority ${named('task', v.lower)} leaves ${size(v.left)} free, which is enough for t1.`
        : 'an empty list, because t1 already fits.',
    hint: 'Which path returns `undefined`? How much CPU and memory do you count as available there? An exact fit is enough.',
    suspect: 'preempt',
  }),
  'evicts-an-important-task': (v: Values.Preemption & { task: string; own: number }) => ({
    found: preemption(v),
    expected: `${v.task} keeps running, because its priority is ${v.own}. t1 may evict only tasks with a priority below ${v.priority}. Otherwise, two tasks could evict each other forever.`,
    hint: 'Which comparison selects the tasks that may be evicted? What does it return for equal priorities?',
    suspect: 'preempt',
  }),
  'still-no-room': (v: Values.Preemption & { left: Values.Size; isPossible: boolean }) => ({
    found: `${preemption(v)} That leaves only ${size(v.left)} free, so t1 still does not fit.`,
    expected: v.isPossible
      ? '`preempt` evicts enough lower-priority tasks for t1 to fit.'
      : 'undefined, because t1 does not fit even if all lower-priority tasks are evicted.',
    hint: 'Which ids do you return? How much CPU and memory do you count as free without these tasks? Both must be enough.',
    suspect: 'preempt',
  }),
  'needless-eviction': (v: Values.Preemption & { task: string; others: Values.Ids; left: Values.Size }) => ({
    found: preemption(v),
    expected: `${v.task} keeps running. Evicting ${v.others.length > 0 ? 'only ' : ''}${list(v.others)} leaves ${size(v.left)} free, which is enough for t1.`,
    hint: `Which line chooses ${v.task}? How much room do you count there? Evicting a later task can make an earlier eviction needless.`,
    suspect: 'preempt',
  }),
  'evicts-the-wrong-task': (
    v: Values.Preemption & Record<'task' | 'instead', string> & { priorities: readonly number[] },
  ) => ({
    found: preemption(v),
    expected: `\`preempt\` evicts task ${v.instead} instead of ${v.task}. Both have the same size, but ${v.instead} has priority ${v.priorities[0]} and ${v.task} has priority ${v.priorities[1]}. The lowest priority is evicted first.`,
    hint: 'In which order does your code go through the running tasks?',
    suspect: 'preempt',
  }),
  'wrong-workers': (v: Values.Workers & { twice: number | undefined; unknown: number | undefined }) => ({
    found: `${workers(v)}${v.twice !== undefined ? ` Worker ${v.twice} is in the result more than once.` : v.unknown !== undefined ? ` Worker ${v.unknown} is not in the given list.` : ''}`,
    expected: `${count(v.call === 'probe' ? 2 * v.tasks : v.tasks, 'different worker')} from the given list, ${v.call === 'probe' ? 'two' : 'one'} for each task.`,
    hint:
      v.unknown === undefined
        ? 'In which line does your list get a worker twice, or the wrong length?'
        : 'Which line adds this number? The result needs items of the given list, not their positions or queue lengths.',
  }),
  'long-queues': (v: Values.Workers & Record<'lengths' | 'shortest' | 'best', readonly number[]>) => ({
    found: `${workers(v)} The returned workers have the queue lengths ${list(v.lengths)}.`,
    expected: `${formatArray(v.best)}, because these workers have the shortest queues. Their queue lengths are ${list(v.shortest)}.`,
    hint: 'What are the queue lengths of your workers, in your order? Do the shortest of all come first?',
  }),
  'worker-never-probed': ({ worker }: { worker: number }) => ({
    found: `The test called \`probe\` 12 times. Each time, \`draws\` had the workers 0, 1 and 2, in varying order. \`probe\` never returned worker ${worker}.`,
    expected: `\`probe\` sometimes returns worker ${worker}, because it must not prefer low or high numbers.`,
    hint: worker === 0 ? 'Does a condition treat the number 0 as false? Do you keep the order of `draws`?' : keepsOrder,
  }),
  'biased-probes': ({ mean }: { mean: number }) => ({
    found: `The workers have the numbers 0 to 9999. The mean number of the probed workers is ${mean}.`,
    expected: 'about 5000. Otherwise some workers get most of the tasks.',
    hint: keepsOrder,
  }),
  'task-lost': ({ jobs, task, other }: { jobs: Values.Ids; task: string; other: string }) => ({
    found: `${reserved(jobs)} \`nextTask\` got task "${task}" from \`requestTask\`. In the same call, it also took task "${other}".`,
    expected: `\`nextTask\` returns "${task}" and requests nothing more. The worker has room for only one task, so "${other}" would be lost.`,
    hint: 'Each call of `requestTask` can take a task from its job, so keep its result, and return the first task that you get.',
  }),
  'idle-slot': ({ jobs, job, isRemoved }: { jobs: Values.Ids; job: string; isRemoved: boolean }) => ({
    found: `${reserved(jobs)} Job "${job}" has a task left. \`nextTask\` ${isRemoved ? `removed an unused reservation of job "${job}", so the next call found no task` : `returned without calling \`requestTask\` for job "${job}"`}.`,
    expected: isRemoved
      ? 'an unused reservation stays in `reservations` for the next call. Otherwise, a worker stays idle while a task waits.'
      : `\`nextTask\` tries one reservation after another, until it gets the task of job "${job}".`,
    hint: 'Which reservations does `nextTask` remove, and when does it stop?',
  }),
  'wrong-task': ({
    jobs,
    task,
    received,
  }: {
    jobs: Values.Ids;
    task: string | undefined;
    received: string | undefined;
  }) => ({
    found: `${reserved(jobs)} \`nextTask\` got ${received ? `task "${received}"` : 'no task'} from \`requestTask\`, but returned ${quote(task)}.`,
    expected: `\`nextTask\` returns ${quote(received)}, the result of \`requestTask\`.`,
    hint: 'Do you store the result of `requestTask`, and return that value?',
  }),
  'reservation-used-twice': ({ jobs, job, requests }: { jobs: Values.Ids; job: string; requests: number }) => ({
    found: `${reserved(jobs)} Job "${job}" has ${count(jobs.filter((each) => each === job).length, 'reservation')}, but \`nextTask\` called \`requestTask\` for this job ${count(requests, 'time')}.`,
    expected:
      'one request for each reservation. `nextTask` removes a reservation when it uses it, even if the job has no task left.',
    hint: 'What is in `reservations` at each call of `requestTask`? Each call must use up one reservation, which you remove from this array itself.',
  }),
  'newer-reservation-first': ({ jobs, job, expected }: { jobs: Values.Ids; job: string; expected: string }) => ({
    found: `${reserved(jobs)} \`nextTask\` took a task of job "${job}".`,
    expected: `\`nextTask\` takes a task of job "${expected}", because the reservation of this job is older.`,
    hint: 'The oldest reservation is the first in the list. Do you take that one, and keep the others in their order?',
  }),
} satisfies MistakeTexts;
