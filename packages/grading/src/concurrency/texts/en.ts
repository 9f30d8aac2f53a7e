/**
 * All texts of stage 01 in English. The imported files define its mistakes and events: their ids, and the values in their
 * texts.
 */
import type { StageTexts } from '../../texts/texts.ts';
import { events } from './events.en.ts';
import { mistakes } from './mistakes.en.ts';
import { resources } from './resources.en.ts';

export const en = {
  title: 'Async concurrency',
  milestones: {
    'one-after-another': {
      title: 'Tasks run one after another, or all at the same time',
      rule: 'Each task runs once: in sequence in `oneAfterAnother`, concurrently in `allAtOnce`',
      hints: [
        'A task starts when you call it, and `await` waits for its result. How many tasks have you called before your first `await`?',
        'Compare your code with the comments above `oneAfterAnother` and `allAtOnce`. When may the second task start in each function?',
        'In `oneAfterAnother`, push `await task()` into an array inside a `for … of` loop, and return the array. In `allAtOnce`, call every task without `await`, and return `Promise.all` of these promises.',
      ],
    },
    'at-most': {
      title: 'Every task runs, but only a limited number at the same time',
      rule: 'Each task starts once, in order, as soon as fewer than `limit` tasks are running',
      hints: [
        'Imagine a few workers with one common list of tasks. What does a worker do when its task has ended, and what if the task has failed?',
        'Read the comment above `atMost` again, sentence by sentence. Which sentence does your code not fulfil?',
        'Start `limit` workers that share one counter. Each takes the next index, awaits that task in `try`, and stores the result at this index. Keep the first error, and throw it after all workers have ended.',
      ],
    },
    'long-loop': {
      title: 'A long loop lets other functions run',
      rule: 'A long loop runs each step once, in order, and pauses for other coroutines',
      hints: [
        'How long has your loop kept the thread since its last pause? `world.now` shows it.',
        'If you `await` a promise that is already settled, only functions that wait for promises can run. What must you await so that timers can run too?',
        'Store `world.now` after each pause. When 10 ms have passed since then, call `await world.wait(0)`.',
      ],
    },
    future: {
      title: 'A future is settled once, and all readers get the same result',
      rule: 'The first `resolve` or `reject` sets the result, and every reader waits for it',
      hints: [
        'The result can arrive before the first reader, after it, or between two readers. Which of these orders does your code not support?',
        'The result can be any value or an error. How does your code know that the future is settled?',
        'Create one promise, and return it from every `read`. Record in a boolean whether it is settled. Call `promise.catch(() => {})` once, so that an early error has a handler.',
      ],
    },
    'lost-update': {
      title: 'An unsafe increment loses updates, and a safe increment loses none',
      rule: 'An increment reads the cell and then writes it. A safe increment holds the lock for both',
      hints: [
        'Other functions can run between `read` and `write`. Which of the two calls must happen while the lock is held?',
        'In the events, look at the last `read` before each `write`. Did another function write in between?',
        'Put `await` before `cell.read()`, `cell.write(…)` and `lock.run(…)`. In `incrementSafely`, move both the read and the write into the function that you pass to `lock.run`.',
      ],
    },
    mutex: {
      title: 'One caller at a time holds the lock, in the order of the requests',
      rule: 'Each lock has at most one holder. A release passes it to the first waiting caller',
      hints: [
        'A lock is released while another caller waits. Who holds the lock until this caller continues?',
        'The function in `run` can return, fail, or throw before its first `await`. Is the lock released in all three cases?',
        'Keep the waiting callers in a queue. A release wakes the first one and leaves the lock held; it frees the lock only if the queue is empty. Ignore a second release, and release in `finally`.',
      ],
    },
    channel: {
      title: 'A channel keeps the order of its values, loses none, and can be closed',
      rule: 'A channel delivers each value once, and serves its callers in order',
      hints: [
        'A function that waits is woken, but it continues only later. What can another call change in the meantime?',
        'List the waiting senders, the stored values and the waiting receivers. If a receiver is waiting, which of these lists must be empty?',
        'In `send`, give the value directly to a waiting receiver. In `receive`, move the value of the first waiting sender into the free place. In `close`, wake all waiting receivers, and keep the stored values.',
      ],
    },
    'two-locks': {
      title: 'Transfers move money correctly, and never block each other forever',
      rule: 'A transfer takes both locks, moves the money or throws an Error, and releases both',
      hints: [
        'One transfer holds lock A and waits for B, another holds B and waits for A. How could both decide to take the same lock first?',
        'In the events, find the lock that each transfer holds and the one that it waits for. Do they form a circle?',
        'Always take the lock of the account with the lower `id` first. If both accounts are the same, return at once. Read and write only while you hold both locks.',
      ],
    },
    workers: {
      title: 'Several workers count the primes in a range',
      rule: 'Workers count equal parts of the range at the same time, and their results are added',
      hints: [
        '`workers.run` returns a promise. How many workers have you started before you wait for the first result?',
        'How long is the range, and how long is each part? Try a range that does not begin at 0.',
        'Use parts of `Math.ceil((to - from) / workers.count)` numbers. Start each part where the previous one ends, and end the last one at `to`. Call `workers.run` for all parts before your first `await`.',
      ],
    },
    'shared-counter': {
      title: 'Two threads count in shared memory, with and without lost updates',
      rule: 'Both functions add to `counter[0]`. Only `addSafely` reads and writes it in one step',
      hints: [
        'Another thread can change `counter[0]` between your read and your write. Which function of `Atomics` does both in one step?',
        'In the events, find the moment when the other thread adds 1. Which value does your thread write after it?',
        'In `addSafely`, call `Atomics.add(counter, 0, 1)` once per addition. In `addUnsafely`, read `counter[0]` and write it back plus 1 each time, without `Atomics`.',
      ],
    },
    amdahl: {
      title: 'Calculate the speed-up for a number of workers',
      rule: 'Amdahl’s law: S = 1 / ((1 - P) + P / N)',
      hints: [
        'A job takes one hour. How long does the part take that only one worker can do, and how long the part that all workers share?',
        'Calculate by hand for P = 0, for P = 1 and for one worker. Which of the three does your function get wrong?',
        'The new time is `1 - parallelShare` plus `parallelShare / workers`. Return 1 divided by this sum.',
      ],
    },
  },
  mistakes: { ...mistakes, ...resources },
  events,
} satisfies StageTexts;
