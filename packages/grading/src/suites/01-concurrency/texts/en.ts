/**
 * All texts of stage 01 in English. The imported files define its mistakes and events: their ids, and the values in their
 * texts.
 */
import type { StageTexts } from '../../../texts/texts.ts';
import { events } from './events.en.ts';
import { mistakes } from './mistakes.en.ts';
import { resources } from './resources.en.ts';

export const en = {
  title: 'Async concurrency',
  milestones: {
    'one-after-another': {
      title: 'Tasks run one after another, or all at the same time',
      rule: 'Each task runs once, and the results keep the order of the tasks',
      hints: [
        'A task starts when you call it, and `await` waits for its result. How many tasks have you called before your first `await`?',
        'An `await` between two calls makes the second task wait for the first. So `oneAfterAnother` needs one after each call, and `allAtOnce` must make all calls first.',
        'In `oneAfterAnother`, push `await task()` into an array inside a `for … of` loop, and return the array. In `allAtOnce`, call every task without `await`, and return `Promise.all` of these promises.',
      ],
    },
    'at-most': {
      title: 'Every task runs, but only a limited number at the same time',
      rule: 'Each task starts once, in order, as soon as fewer than `limit` tasks are running',
      hints: [
        'Imagine a few workers with one common list of tasks. What does a worker do when its task has ended, and what if the task has failed?',
        'With `limit` workers that each run one task at a time, the limit holds by itself. A worker must continue after an error, and the results need the index of their task.',
        'Start `limit` workers that share one counter. In a loop, each takes the next index, calls and awaits that task in `try`, and stores the result at this index. Keep the first error, even if it is `undefined`. Throw it after all workers have ended.',
      ],
    },
    'long-loop': {
      title: 'A long loop lets other functions run',
      rule: 'A long loop runs each step once, in order, and pauses for other coroutines',
      hints: [
        'How long has your loop kept the thread since its last pause? `world.now` shows it.',
        'A pause must begin early enough, because one more step can take 5 ms. Awaiting a settled promise is not a pause: it does not let timers run.',
        'Store `world.now` at the start, and after each pause. After each step, call `await world.wait(0)` if 10 ms have passed since then.',
      ],
    },
    future: {
      title: 'A future is settled once, and all readers get the same result',
      rule: 'The first `resolve` or `reject` sets the result, and every reader waits for it',
      hints: [
        'The result can arrive before the first reader, after it, or between two readers. Which of these orders does your code not support?',
        'A promise already keeps its first result for all readers. The result can be any value, so the value cannot show whether the future is settled.',
        'Create one promise, and return it from every `read`. Record in a boolean whether it is settled, so that only the first `resolve` or `reject` returns true. Call `promise.catch(() => {})` once, so that an early error has a handler.',
      ],
    },
    'lost-update': {
      title: 'An unsafe increment loses updates, and a safe increment loses none',
      rule: 'An increment reads the cell and then writes it. A safe increment holds the lock for both',
      hints: [
        'Other functions can run between `read` and `write`. Which of the two calls must happen while the lock is held?',
        'An update is lost when another function writes between your read and your write. So the lock must be held from before the read until the write has finished.',
        'Put `await` before `cell.read()`, `cell.write(…)` and `lock.run(…)`. In `incrementSafely`, move both the read and the write into the function that you pass to `lock.run`.',
      ],
    },
    mutex: {
      title: 'One caller at a time holds the lock, in the order of the requests',
      rule: 'Each lock has at most one holder. A release passes it to the first waiting caller',
      hints: [
        'A lock is released while another caller waits. Who holds the lock until this caller continues?',
        'If the lock is free for a moment, a new caller can overtake the waiting ones. So a release hands the lock over directly. And `run` must release it however its function ends.',
        'Keep the waiting callers in a queue. A release wakes the first one and leaves the lock held; it frees the lock only if the queue is empty. Ignore a second release, and release in `finally`.',
      ],
    },
    channel: {
      title: 'A channel keeps the order of its values, loses none, and can be closed',
      rule: 'A channel delivers each value once, and serves its callers in order',
      hints: [
        'A function that waits is woken, but it continues only later. What can another call change in the meantime?',
        'A woken function continues only later. So the call that wakes it must also move the value, before another caller can take the value or the place.',
        'In `send`, fail if the channel is closed. Otherwise, give the value to the first waiting receiver, or store it, or wait with it if the channel is full. In `receive`, take the oldest value, and move the value of the first waiting sender into the free place. Without a value, wait, unless the channel is closed. In `close`, give `closed` to all waiting receivers, and keep all values.',
      ],
    },
    'two-locks': {
      title: 'Transfers move money correctly, and never block each other forever',
      rule: 'A transfer takes both locks, moves the money or throws an Error, and releases both',
      hints: [
        'One transfer holds lock A and waits for B, another holds B and waits for A. How could both decide to take the same lock first?',
        'A deadlock needs a circle of transfers, in which each waits for the next. No circle can form if all transfers take their locks in one common order.',
        'If both accounts are the same, return at once. Otherwise, take the lock of the account with the lower `id` first, with two nested calls of `lock.run`. Check the balance, read and write only while you hold both locks.',
      ],
    },
    workers: {
      title: 'Several workers count the primes in a range',
      rule: 'Workers count equal parts of the range at the same time, and their results are added',
      hints: [
        '`workers.run` returns a promise. How many workers have you started before you wait for the first result?',
        'The parts must cover the range without a gap or an overlap. The range may not divide evenly, and may be shorter than the number of workers.',
        'Use parts of `Math.ceil((to - from) / workers.count)` numbers. Start at `from`, and add parts while their start is below `to`. Cut each part off at `to` with `Math.min`. Call `workers.run` for all parts before your first `await`, and add the results.',
      ],
    },
    'shared-counter': {
      title: 'Two threads count in shared memory, with and without lost updates',
      rule: 'Both functions add to `counter[0]`. Only `addSafely` reads and writes it in one step',
      hints: [
        'In the events, find the moment when the other thread adds 1. Which value does your thread write after it?',
        'Another thread can change `counter[0]` between your read and your write. An atomic operation does both in one step.',
        'In `addSafely`, call `Atomics.add(counter, 0, 1)` once per addition. In `addUnsafely`, read `counter[0]` and write it back plus 1 each time, without `Atomics`.',
      ],
    },
    amdahl: {
      title: 'Calculate the speed-up for a number of workers',
      rule: 'Amdahl’s law: S = 1 / ((1 - P) + P / N)',
      hints: [
        'A job takes one hour. How long does the part take that only one worker can do, and how long the part that all workers share?',
        'The part that cannot be divided keeps its time. The other part is divided by the number of workers. The speed-up is the old time divided by the new time.',
        'The new time is `1 - parallelShare` plus `parallelShare / workers`. Return 1 divided by this sum.',
      ],
    },
  },
  mistakes: { ...mistakes, ...resources },
  events,
} satisfies StageTexts;
