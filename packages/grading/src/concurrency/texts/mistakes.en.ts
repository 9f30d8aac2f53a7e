/**
 * The messages about mistakes in stage 01, in English: calls, tasks, loops, futures and locks. `resources.en.ts` has
 * the others.
 */
import type { MistakeTexts } from '../../texts/texts.ts';

const call = (name: string): string => `\`${name}\``;

const resultHints = [
  [
    /^(oneAfterAnother|allAtOnce|atMost)/,
    {
      hint: 'Does each result keep the position of its task, even if it arrives early, is `undefined` or is an array?',
    },
  ],
  [/^run/, { hint: 'Which value does `run` return after it has released the lock?' }],
  [
    /^countPrimes/,
    { hint: 'Check 0, 1, 2 and squares such as 9 by hand. Does the range include `from`? Does it include `to`?' },
  ],
] as const;

export const mistakes = {
  // Calls
  'wrong-result': ({ call: name, found, expected }: { call: string; found: string; expected: string }) => ({
    found: `${call(name)} returned ${found}.`,
    expected: `${expected}.`,
    rule: 'A function returns the result that its comment describes',
    ...resultHints.find(([calls]) => calls.test(name))?.[1],
  }),
  'missing-functions': ({
    name,
    result,
    functions,
  }: {
    name: string;
    result: string;
    functions: readonly string[];
  }) => ({
    found: `${call(name)} returned ${result}.`,
    expected: `an object with the functions ${functions.map(call).join(', ')}.`,
    hint: 'Compare the returned object with its interface in `packages/concurrency/src/stage.ts`.',
  }),
  'never-settles': ({ name }: { name: string }) => ({
    found: `${call(name)} never settles, and no other function is running that could change this.`,
    expected: 'a result or an error.',
    hint: 'Which promise does this call wait for? Which line of your code should settle it?',
  }),
  'error-lost': ({ name, error, result }: { name: string; error: string; result: 'hangs' | 'succeeds' }) => ({
    found: `${call(name)} ${result === 'hangs' ? 'neither returned nor failed' : 'succeeded'}, although an error occurred (${error}).`,
    expected: `${call(name)} fails with the same error.`,
    rule: 'The first error reaches the caller unchanged',
    hint:
      result === 'hangs'
        ? 'Does your promise reject after an error? Check each `catch`, and each `new Promise` that never calls `reject`.'
        : 'Is an `await` missing, so that your function returns before the work has finished? Otherwise, check each `catch`. An error can be `undefined`.',
  }),
  'error-replaced': ({ name, error, found }: { name: string; error: string; found: string }) => ({
    found: `${call(name)} failed with ${found}.`,
    expected: `it fails with ${error}, the value that was thrown first, unchanged.`,
    rule: 'The first error reaches the caller unchanged',
    hint: 'If several tasks fail, do you report the one that failed first? Do you pass its error on unchanged, even if it is `undefined`?',
  }),
  'calls-not-independent': ({ name }: { name: string }) => ({
    found: `The test used ${call(name)} three times in sequence, and then three times concurrently. The outcomes were different.`,
    expected: 'the same results and errors, because the calls are independent.',
    rule: 'Each call has its own state',
    hint: 'Does your function change a variable that is declared outside it? All calls share this variable.',
  }),
  'busy-loop': () => ({
    found: 'A loop reads `world.now` again and again without waiting.',
    expected:
      'the loop waits with `await world.wait(…)`. Until then, time does not pass and no other function can run.',
    rule: 'A coroutine keeps the thread until it awaits something',
    hint: 'Which loop waits for a time or for a change? It needs an `await`, so that other functions can run.',
  }),
  'endless-waits': ({ waits, ms }: { waits: number; ms: number }) => ({
    found: `After ${waits} waits and ${ms} ms, your code is still waiting.`,
    expected: 'your code ends.',
    hint: 'Which loop calls `world.wait`? What should end it?',
  }),
  'endless-turns': ({ turns }: { turns: number }) => ({
    found: `Your functions have continued ${turns} times, and they are still running.`,
    expected: 'the functions end.',
    hint: 'Do two functions wake each other again and again? What should end this?',
  }),
  'too-many-orders': ({ orders }: { orders: number }) => ({
    found: `Your code waits so often that its functions can run in more than ${orders} different orders.`,
    expected: 'each function waits only where it is necessary.',
    hint: 'Count the calls of `read`, `write` and `acquire` in one run of your function. Which of them are unnecessary?',
  }),
  'thread-ended': () => ({
    found: 'A thread ended while it ran your function.',
    expected: 'the function returns.',
    hint: 'Which line could end the thread: an endless recursion, or a list that grows without limit?',
  }),

  // Tasks
  'task-started-twice': ({ task }: { task: number }) => ({
    found: `Task ${task} was started twice.`,
    expected: 'each task is started once.',
    hint: 'Where does your code call a task? Store the promise if you need it in two places.',
  }),
  'task-started-late': ({
    task,
    found,
    expected,
    limit,
    isAfterError,
  }: {
    task: number;
    found: number;
    expected: number;
    limit: number;
    isAfterError: boolean;
  }) => ({
    found: `Task ${task} started at ${found} ms.`,
    expected: `at ${expected} ms, because the limit is ${limit}, and fewer tasks were running then.`,
    hint: isAfterError
      ? 'Which part of your code starts the next task? Does it also run after an error?'
      : 'What does your code wait for before it starts this task? It may wait only while `limit` tasks are running.',
  }),
  'not-started-at-once': ({ task, found }: { task: number; found: number }) => ({
    found: `\`allAtOnce\` started task ${task} at ${found} ms.`,
    expected: 'at 0 ms, because all tasks run at the same time.',
  }),
  'started-after-error': ({ task }: { task: number }) => ({
    found: `\`oneAfterAnother\` started task ${task}, although an earlier task had failed.`,
    expected: '`oneAfterAnother` stops after an error, because a later task can depend on the failed one.',
    rule: 'A sequence stops at its first error',
    hint: 'What happens in your loop when an awaited task fails?',
  }),
  'returned-before-tasks': ({ way, unfinished, tasks }: { way: string; unfinished: number; tasks: number }) => ({
    found: `\`${way}\` returned although ${unfinished} of ${tasks} tasks had not finished.`,
    expected: 'it returns when all tasks have finished.',
    hint: 'Does your function start every task, and await each of them before it returns?',
  }),
  'task-list-changed': ({ way }: { way: string }) => ({
    found: `\`${way}\` changed the list of tasks.`,
    expected: 'the list stays unchanged, because it belongs to the caller.',
    rule: 'The list of tasks belongs to the caller',
    hint: 'Methods such as `shift`, `pop` and `reverse` change an array. Use an index or a copy.',
  }),
  'tasks-overlap': ({ running }: { running: number }) => ({
    found: `\`oneAfterAnother\` had ${running} tasks running at the same time.`,
    expected: 'one task at a time, because a task can depend on the previous one.',
  }),
  'too-many-tasks': ({ running, limit }: { running: number; limit: number }) => ({
    found: `${running} tasks were running at the same time.`,
    expected: `at most ${limit}.`,
    hint: 'When does your code start the next task? Does it check how many are running at this moment?',
  }),
  'wrong-task-order': ({ task, started }: { task: number; started: number }) => ({
    found: `Task ${task} was started after ${started} other tasks.`,
    expected: 'the tasks start in their order.',
    hint: 'How does your code choose the next task? Start at the beginning of the list, and skip none.',
  }),
  'tasks-left-out': ({ ended, tasks }: { ended: number; tasks: number }) => ({
    found: `Only ${ended} of ${tasks} tasks were run.`,
    expected: 'all tasks, even if some of them fail.',
    hint: 'Which part of your code starts the next task? Does it also run after an error?',
  }),

  // Long loops
  'steps-missing': ({ found, expected }: { found: number; expected: number }) => ({
    found: `\`longLoop\` returned after ${found} steps.`,
    expected: `all ${expected} steps are done when it returns.`,
    hint: 'Does your function await every pause, and does it also run the last step?',
  }),
  'thread-blocked': ({ due, late, most }: { due: number; late: number; most: number }) => ({
    found: `Another function was ready to continue at ${due} ms, and had to wait ${late} ms for the thread.`,
    expected: `at most ${most} ms${most > 20 ? ', because two loops were running, and each may block the thread for 20 ms' : ''}.`,
    hint: 'Only `await world.wait(…)` lets timers run. Does each pause stop the whole loop? How much time can pass between two pauses, if the next step takes 5 ms?',
  }),
  'wrong-step': ({ step, done, steps }: { step: string; done: number; steps: number }) => ({
    found: `\`longLoop\` called \`step(${step})\` after ${done} of ${steps} steps.`,
    expected: '`step(0)`, `step(1)` and so on, each once.',
    hint: 'Which numbers does your loop go through, from the first to the last?',
  }),
  'step-after-error': ({ step }: { step: number }) => ({
    found: `\`step(7)\` threw an error, and \`longLoop\` continued up to \`step(${step})\`.`,
    expected: 'the loop stops.',
    rule: 'A sequence stops at its first error',
    hint: 'Does your code catch the errors of a step?',
  }),

  // Futures
  'wrong-settle-result': ({ call: name, found, isFirst }: { call: string; found: string; isFirst: boolean }) => ({
    found: `${call(name)} returned ${found}.`,
    expected: isFirst
      ? 'true, because this call settles the future.'
      : 'false, because the future was already settled.',
    hint: 'How does your code know whether the future is settled? Its value can be `undefined` or an error.',
  }),
  'read-too-early': ({ call: name, found }: { call: string; found: string }) => ({
    found: `${call(name)} returned ${found}, although the future was not settled.`,
    expected: 'the call waits for the value.',
  }),
  'wrong-value': ({ call: name, found, expected }: { call: string; found: string; expected: string }) => ({
    found: `${call(name)} returned ${found}.`,
    expected: `${expected}, the value that settled this future.`,
    hint: 'Where does each future store its value? Can a later call, or another future, overwrite it?',
  }),

  // Updates
  'finished-before-write': ({ way }: { way: string }) => ({
    found: `${call(way)} ended before its value was written.`,
    expected: 'it waits for the write.',
    hint: 'Both `read` and `write` return a promise. Which one do you not await?',
  }),
  'wrong-cell': ({ way, calls, found, expected }: { way: string; calls: number; found: string; expected: number }) => ({
    found: `The cell was 0. ${calls === 1 ? `After one call of ${call(way)}` : `After ${calls} concurrent calls of ${call(way)}`}, it is ${found}.`,
    expected: `${expected}${calls === 1 ? '' : way === 'incrementSafely' ? ', because no update is lost' : ', because each call reads the cell before the others have written it'}.`,
    ...(way === 'incrementUnsafely' && {
      hint: 'This function loses updates on purpose. Read once and write the value plus 1, without a lock.',
    }),
  }),
  'wrong-cell-after-error': ({ way, found }: { way: string; found: string }) => ({
    found: `The cell was 5. One call of ${call(way)} failed, the next one succeeded, and now the cell is ${found}.`,
    expected: '6.',
  }),
  'other-write-lost': ({ way, found }: { way: string; found: string }) => ({
    found: `The cell was -7. ${call(way)} ran three times, and another function added 100 after each call. Now the cell is ${found}.`,
    expected: '296.',
    hint: 'Does your function read the cell in every call, or does it remember an earlier value?',
  }),
  'update-lost': ({ calls, found, expected }: { calls: number; found: string; expected: number }) => ({
    found: `The cell was 0. ${calls} calls of \`incrementSafely\` and a function that adds 100 used the same lock. Now the cell is ${found}.`,
    expected: `${expected}, because no update is lost.`,
    hint: 'Do you hold the `lock` from the arguments, from before `read` until `write` has finished?',
  }),
  'lock-not-released': ({ way }: { way: string }) => ({
    found: `${call(way)} has ended, and still holds the lock.`,
    expected: 'it releases the lock, also after an error.',
    rule: 'A function releases its lock, also after an error',
    hint: 'Which line releases the lock? Does it run after a success, after a failed `read`, and after a failed `write`?',
  }),

  // Locks
  'two-holders': ({ name, holder }: { name: string; holder: string }) => ({
    found: `${name} got the lock while ${holder} held it.`,
    expected: 'one holder at a time.',
    hint: 'Is there an `await` between checking the lock and taking it? Does `run` await its function before it releases the lock? Can one release wake two callers?',
  }),
  'lock-overtaken': ({ name, first }: { name: string; first: string }) => ({
    found: `${name} got the lock, although ${first} had requested it earlier.`,
    expected: 'the caller that has waited longest gets the lock next.',
    hint: 'Which waiting caller does a release wake? Until this caller continues, does the lock look free to a new caller?',
  }),
  'lock-never-acquired': ({ name }: { name: string }) => ({
    found: `${name} never gets the lock, although the last holder has finished.`,
    expected: 'when a holder has finished, however it ended, the next caller gets the lock.',
    hint: 'Does every release wake the next caller, or mark the lock as free if none is waiting? Does `run` also release after an error?',
  }),
  'run-fails': () => ({
    found: '`run` failed, although its function had succeeded.',
    expected: '`run` returns the result of its function.',
    hint: 'Does an error of an earlier caller reach the next one?',
  }),
  'locks-not-independent': () => ({
    found: 'A held one lock, and B could not get another one.',
    expected: 'each call of `mutex()` creates an independent lock.',
    hint: 'Which variables does your lock use, and are they created in `mutex()`?',
  }),
} satisfies MistakeTexts;
