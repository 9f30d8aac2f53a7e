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
        'A task fails. Which other tasks are already running, which must not start any more, and which error does the caller receive?',
      ],
    },
    'at-most': {
      title: 'Every task runs, but only a limited number at the same time',
      rule: 'Each task starts once, in order, as soon as fewer than `limit` tasks are running',
      hints: [
        'Imagine a few workers with one common list of tasks. What does a worker do when its task has ended, and what if the task has failed?',
        'Read the comment above `atMost` again, sentence by sentence. Which sentence does your code not fulfil?',
        'In the events, count the running tasks after each line. When are there too many or too few? Which task should have started or waited at that time?',
      ],
    },
    'long-loop': {
      title: 'A long loop lets other functions run',
      rule: 'A long loop runs each step once, in order, and pauses for other coroutines',
      hints: [
        'How long has your loop kept the thread since its last pause? `world.now` shows it.',
        'If you `await` a promise that is already settled, only functions that wait for promises can run. What must you await so that timers can run too?',
        'The next step can take 5 ms, and other coroutines may wait for at most 20 ms. After how many milliseconds must the loop pause?',
      ],
    },
    future: {
      title: 'A future is settled once, and all readers get the same result',
      rule: 'The first `resolve` or `reject` sets the result, and every reader waits for it',
      hints: [
        'The result can arrive before the first reader, after it, or between two readers. Which of these orders does your code not support?',
        'The result can be any value or an error. How does your code know that the future is settled?',
        'An error can arrive before the first reader. Which promise is then rejected, and which code handles it?',
      ],
    },
    'lost-update': {
      title: 'An unsafe increment loses updates, and a safe increment loses none',
      rule: 'An increment reads the cell and then writes it. A safe increment holds the lock for both',
      hints: [
        'Other functions can run between `read` and `write`. Which of the two calls must happen while the lock is held?',
        'In the events, look at the last `read` before each `write`. Did another function write in between?',
        '`read` or `write` can fail. What happens to the lock then?',
      ],
    },
    mutex: {
      title: 'One caller at a time holds the lock, in the order of the requests',
      rule: 'Each lock has at most one holder. A release passes it to the first waiting caller',
      hints: [
        'A lock is released while another caller waits. Who holds the lock until this caller continues?',
        'The function in `run` can return, fail, or throw before its first `await`. Is the lock released in all three cases?',
        'What happens in your code if `release` is called twice, and another caller already holds the lock?',
      ],
    },
    channel: {
      title: 'A channel keeps the order of its values, loses none, and can be closed',
      rule: 'A channel delivers each value once, and serves its callers in order',
      hints: [
        'A function that waits is woken, but it continues only later. What can another call change in the meantime?',
        'List the waiting senders, the stored values and the waiting receivers. If a receiver is waiting, which of these lists must be empty?',
        "After `close`, which calls fail, which still return a value, and which return `{ kind: 'closed' }`?",
      ],
    },
    'two-locks': {
      title: 'Transfers move money correctly, and never block each other forever',
      rule: 'A transfer takes both locks, moves the money or throws an Error, and releases both',
      hints: [
        'One transfer holds lock A and waits for B, another holds B and waits for A. How could both decide to take the same lock first?',
        'In the events, find the lock that each transfer holds and the one that it waits for. Do they form a circle?',
        'What happens in your code if both accounts are the same account?',
      ],
    },
    workers: {
      title: 'Several workers count the primes in a range',
      rule: 'Workers count equal parts of the range at the same time, and their results are added',
      hints: [
        '`workers.run` returns a promise. How many workers have you started before you wait for the first result?',
        'How long is the range, and how long is each part? Try a range that does not begin at 0.',
        'Write down the first and the last number of each part. Is a number missing, or is one counted twice?',
      ],
    },
    'shared-counter': {
      title: 'Two threads count in shared memory, with and without lost updates',
      rule: 'Both functions add to `counter[0]`. Only `addSafely` reads and writes it in one step',
      hints: [
        'Another thread can change `counter[0]` between your read and your write. Which function of `Atomics` does both in one step?',
        'In the events, find the moment when the other thread adds 1. Which value does your thread write after it?',
        'How many accesses to the shared memory does one round of your loop have? Between which of them is the counter unprotected?',
      ],
    },
    amdahl: {
      title: 'Calculate the speed-up for a number of workers',
      rule: 'Amdahl’s law: S = 1 / ((1 - P) + P / N)',
      hints: [
        'A job takes one hour. How long does the part take that only one worker can do, and how long the part that all workers share?',
        'Calculate by hand for P = 0, for P = 1 and for one worker. Which of the three does your function get wrong?',
        'With more and more workers, which value does the speed-up approach?',
      ],
    },
  },
  mistakes: { ...mistakes, ...resources },
  events,
} satisfies StageTexts;
