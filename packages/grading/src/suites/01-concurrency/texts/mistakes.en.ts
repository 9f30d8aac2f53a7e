/** The mistakes of stage 01 in English: calls, tasks, loops, futures and locks. `resources.en.ts` has the others. */
import type { MistakeTexts } from '../../../texts/texts.ts';

export type Strings<Name extends string> = Record<Name, string>;
export type Numbers<Name extends string> = Record<Name, number>;

/** The function `name` must pass on an error. `source` is the function that failed first, or the number of a task. */
export type FirstError = Strings<'name' | 'error'> & { source: string | number };

export const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`;

function firstError({ source, error }: FirstError): string {
  if (source === 'reject') return `The test rejected the future with the error ${error}.`;
  if (source === 'critical') return `The \`critical\` function failed with the error ${error}.`;
  return `${typeof source === 'number' ? `Task ${source}` : `\`${source}\``} failed with the error ${error}.`;
}

const anyError = (error: string): string => (error.startsWith('"') ? '' : ` Any value can be an error, even ${error}.`);
const errorRule = 'The first error reaches the caller unchanged';
const nextTaskHint = 'Which line of your code starts the next task? Does this line also run after a task has failed?';
const ownStateHint =
  'Does your function change a variable that is declared outside it? All calls share such a variable.';

export const mistakes = {
  // Calls
  'missing-functions': (values: Strings<'name' | 'result'> & { functions: readonly string[] }) => ({
    found: `\`${values.name}\` returned ${values.result}.`,
    expected: `the call returns an object with the functions \`${values.functions.join('`, `')}\`.`,
    hint: 'Compare the returned object with its interface in `packages/concurrency/src/stage.ts`.',
  }),
  'never-settles': ({ name }: Strings<'name'>) => ({
    found: `All other work had finished, but \`${name}\` was still waiting. It would wait forever.`,
    expected: `\`${name}\` returns when its work is done.`,
    hint: 'Which line of your code ends the waiting? Does this line run in every case, also for results such as `undefined`?',
  }),
  'error-ignored': (values: FirstError & { hangs: boolean }) => ({
    found: `${firstError(values)} But \`${values.name}\` ${values.hangs ? 'kept waiting forever' : 'returned normally'}.`,
    expected: `\`${values.name}\` fails with the same error, so that its caller learns of the failure.${anyError(values.error)}`,
    rule: errorRule,
    hint: values.hangs
      ? 'Does each `new Promise` in your code call `reject` after an error?'
      : values.source === 'reject'
        ? 'How does `read` know that the result is an error? Does `read` throw the error then?'
        : 'Does your code `await` every promise? Does a `catch` hide the error?',
  }),
  'other-error': (values: FirstError & { found: string; isCopy: boolean; isProgrammingError: boolean }) => ({
    found: `${firstError(values)} But \`${values.name}\` failed with ${values.isCopy ? 'a new `Error` object that your code had created' : `another error, ${values.found}`}.`,
    expected: `\`${values.name}\` fails with ${values.isCopy ? `the original error ${values.error}, unchanged` : `${values.error}, because this error occurred first`}.${anyError(values.error)}`,
    rule: errorRule,
    hint: values.isCopy
      ? 'Where does your code call `new Error`? Pass on the value that you received instead.'
      : values.isProgrammingError
        ? `Which line of your code throws the new error? It must also work if the thrown value is ${values.error}.`
        : values.name === 'allAtOnce'
          ? 'Do you `await` the promises one by one? `Promise.all` waits for all together, and fails with the first error.'
          : 'How does your code remember which error occurred first in time? Can a later error replace it?',
  }),
  'calls-share-state': ({ name, alone, together }: Strings<'name' | 'alone' | 'together'>) => ({
    found: `The test used \`${name}\` alone, and the result was ${alone}. Then the test repeated this while two other calls were running. Now the result was ${together}.`,
    expected: `the same result, ${alone}. One call must not affect another call.`,
    rule: 'Each call has its own state',
    hint: ownStateHint,
  }),
  'busy-loop': () => ({
    found: 'Your code read `world.now` again and again in a loop, without waiting. The time never changed.',
    expected: 'your code waits with `await world.wait(…)`, so that time passes and other code can run.',
    rule: 'A coroutine keeps the thread until it awaits something',
    hint: 'Which loop of your code has `world.now` in its condition, but no `await` in its body?',
  }),
  'endless-waits': ({ waits }: Numbers<'waits'>) => ({
    found: `Your code waited and continued ${waits} times, and was still running.`,
    expected: 'your code ends when its work is done.',
    hint: 'Does a loop wait again and again, or do two functions keep waking each other? What should end this?',
  }),
  'too-many-orders': ({ orders }: Numbers<'orders'>) => ({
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
  'wrong-task-results': ({ way, found, expected }: Strings<'way' | 'found' | 'expected'>) => ({
    found: `\`${way}\` returned ${found}.`,
    expected: `\`${way}\` returns ${expected}. The array has one result for each task, unchanged and in the order of the tasks.`,
    hint:
      found === 'undefined'
        ? 'Does your function `return` the results?'
        : 'Where does your code put each result? Check a result that arrives early, that is `undefined`, or that is an array.',
  }),
  'simultaneous-results-lost': ({ way, found, expected }: Strings<'way' | 'found' | 'expected'>) => ({
    found: `Several tasks finished at the same moment, and \`${way}\` returned ${found}.`,
    expected: `\`${way}\` returns ${expected}, with one result for each task.`,
    hint: '`Promise.race` returns only one result, even if several tasks have finished. Where does your code store the other results?',
  }),
  'task-started-twice': ({ task }: Numbers<'task'>) => ({
    found: `Your code started task ${task} twice.`,
    expected: 'your code starts each task once.',
    hint: 'Does each round of your loop call its own task, and only once?',
  }),
  'task-started-late': (values: Numbers<'task' | 'found' | 'expected' | 'limit'> & { isAfterError: boolean }) => ({
    found: `The limit was ${count(values.limit, 'task')} at the same time. Your code started task ${values.task} at ${values.found} ms.`,
    expected: `task ${values.task} starts at ${values.expected} ms, because ${values.limit === 1 ? 'no task was' : `fewer than ${values.limit} tasks were`} running then.`,
    hint: values.isAfterError
      ? nextTaskHint
      : 'What does your code wait for before it starts this task? It may wait only while `limit` tasks are running.',
  }),
  'not-started-at-once': ({ task, found }: Numbers<'task' | 'found'>) => ({
    found: `\`allAtOnce\` waited ${found} ms before it started task ${task}.`,
    expected: '`allAtOnce` starts every task at 0 ms, so that all tasks run at the same time.',
    hint: 'A task starts when you call it. Does your code call all tasks before its first `await`?',
  }),
  'continued-after-error': ({ task, failed }: Numbers<'task' | 'failed'>) => ({
    found: `Task ${failed} failed. Then \`oneAfterAnother\` started task ${task}.`,
    expected:
      '`oneAfterAnother` starts no more tasks after an error, because a later task can depend on the failed task.',
    rule: 'A sequence stops at its first error',
    hint: 'Does a `catch` in your loop let the loop continue?',
  }),
  'returned-before-task': ({ way, task }: { way: string; task: number }) => ({
    found: `\`${way}\` returned before task ${task} had finished.`,
    expected: `\`${way}\` waits until all tasks have finished, and then returns their results.`,
    hint: 'Does your function start every task, and await each of them before it returns?',
  }),
  'empty-list-never-settles': ({ way }: Strings<'way'>) => ({
    found: `The test called \`${way}\` with an empty list. \`${way}\` would wait forever.`,
    expected: `\`${way}\` returns an empty array, because there is no task to wait for.`,
    hint: 'Which line of your code ends the waiting? Does this line run if the list is empty, so that no task ever finishes?',
  }),
  'task-never-called': ({ way }: Strings<'way'>) => ({
    found: `\`${way}\` returned, but it never called a task.`,
    expected: 'your code calls each task. A task is a function: `task()` starts it, and `task` alone does not.',
    hint: 'Does your code have `()` after the task? `await task` does not call the function.',
  }),
  'task-list-changed': ({ way }: Strings<'way'>) => ({
    found: `\`${way}\` tried to change the array \`tasks\`.`,
    expected: 'the array stays unchanged, because the caller may still need it.',
    rule: 'The list of tasks belongs to the caller',
    hint: 'Methods such as `shift`, `pop` and `reverse` change an array. Use an index or a copy.',
  }),
  'previous-task-running': ({ task }: Numbers<'task'>) => ({
    found: `Task ${task - 1} was still running when \`oneAfterAnother\` started task ${task}.`,
    expected: `\`oneAfterAnother\` waits for task ${task - 1} first, because a task can depend on the previous task.`,
    hint: 'A task starts when you call it. Does your code `await` each task before it calls the next one?',
  }),
  'limit-exceeded': ({ task, limit }: Numbers<'task' | 'limit'>) => ({
    found: `The limit was ${limit}, and ${count(limit, 'task')} ${limit === 1 ? 'was' : 'were'} already running. But \`atMost\` also started task ${task}.`,
    expected: `task ${task} waits until a running task has finished. Without the limit, tasks can use up the connections or the memory.`,
    hint: 'How does your code count the running tasks? Does it compare this number with `limit` right before each start?',
  }),
  'task-skipped': ({ way, task, next }: { way: string } & Numbers<'task' | 'next'>) => ({
    found: `\`${way}\` started task ${task} before task ${next}.`,
    expected: `task ${next} starts first, because the tasks start in the order of the array.`,
    hint: 'How does your code choose the next task? Start at the beginning of the array, and skip none.',
  }),
  'task-left-out': ({ way, failed, left }: { way: string } & Numbers<'failed' | 'left'>) => ({
    found: `Task ${failed} failed. \`${way}\` never started task ${left}.`,
    expected: `\`${way}\` runs all tasks, even if some of them fail.`,
    hint: nextTaskHint,
  }),

  // Long loops
  'steps-missing': ({ found, expected }: Numbers<'found' | 'expected'>) => ({
    found: `The test called \`longLoop\` with the count ${expected}. \`longLoop\` returned after only ${count(found, 'step')}.`,
    expected: `\`longLoop\` calls \`step\` ${count(expected, 'time')} before it returns.`,
    hint: 'Does your loop also run the last step? Does your function `await` every pause?',
  }),
  'loop-blocks-thread': ({ steps, ms, most }: Numbers<'steps' | 'ms' | 'most'>) => ({
    found: `\`longLoop\` ran ${count(steps, 'step')} in a row. During these steps, another coroutine had to wait ${ms} ms for the thread.`,
    expected: `other coroutines wait at most ${most} ms${most > 20 ? ', which is 20 ms for each of the two loops in this test' : ''}. \`longLoop\` must pause early enough to let them run.`,
    hint: 'A pause needs `await world.wait(0)`, inside the loop. How many milliseconds can pass before your loop pauses, if one more step takes 5 ms?',
  }),
  'wrong-step': ({ step, done, steps }: { step: string } & Numbers<'done' | 'steps'>) => ({
    found: `The test called \`longLoop\` with the count ${steps}. ${done === 0 ? 'First' : `After \`step(${done - 1})\``}, \`longLoop\` called \`step(${step})\`.`,
    expected: `${done < steps ? `\`longLoop\` calls \`step(${done})\` here` : '`longLoop` returns here'}. The steps go from 0 to \`count - 1\`, in order.`,
    hint: 'Which numbers does your loop go through, from the first to the last?',
  }),
  'step-after-error': ({ step }: Numbers<'step'>) => ({
    found: `\`step(7)\` threw an error. But \`longLoop\` continued up to \`step(${step})\`.`,
    expected: '`longLoop` calls no more steps after an error.',
    rule: 'A sequence stops at its first error',
    hint: 'Does your code catch the errors of a step?',
  }),

  // Futures
  'wrong-settle-return': ({ call, found, first }: Strings<'call' | 'found'> & { first: string | null }) => ({
    found: `${first ? `The test settled a future with \`${first}\`. Then it` : 'The test created a future and'} called \`${call}\`. This call returned ${found}.`,
    expected: `the call returns ${first ? 'false, because the future was already settled' : 'true, because it settles the future'}.`,
    hint: 'How do `resolve` and `reject` know whether this future is already settled? The value can be `undefined`.',
  }),
  'read-too-early': ({ found }: Strings<'found'>) => ({
    found: `The test had not called \`resolve\` or \`reject\` yet. But \`read()\` already returned ${found}.`,
    expected: '`read()` waits until the future is settled. Before that, it has no result.',
    hint: 'What does your `read` return while there is no result yet?',
  }),
  'reader-waits-forever': ({ reader, call }: { reader: number; call: string }) => ({
    found: `The test settled a future with \`${call}\`. But the \`read()\` of reader ${reader} kept waiting forever.`,
    expected: 'every reader gets the result, whether it calls `read()` before or after the future is settled.',
    hint: 'Which line of your code passes the result to this reader? Does it work for several readers, and for a late reader?',
  }),
  'wrong-read': ({ call, found, expected }: Strings<'call' | 'found' | 'expected'>) => ({
    found: `The test settled a future with \`${call}\`. But \`read()\` returned ${found}.`,
    expected: `\`read()\` returns ${expected}, because the first \`resolve\` sets the value forever.`,
    hint: 'Where does each future store its value? Can a later call, or another future, overwrite it?',
  }),
  'futures-share-state': () => ({
    found:
      'The test created three futures, and resolved two of them with different values. The futures affected each other. A single future worked correctly.',
    expected: 'each future has its own result and its own readers.',
    rule: 'Each call has its own state',
    hint: ownStateHint,
  }),

  // Updates
  'finished-before-write': ({ way }: Strings<'way'>) => ({
    found: `\`${way}\` called \`cell.write\`, and returned before this write had finished.`,
    expected: `\`${way}\` waits for the write, so that its caller finds the new value in the cell.`,
    hint: '`cell.write` returns a promise. Does your code `await` this promise?',
  }),
  'finished-before-increment': ({ way }: Strings<'way'>) => ({
    found: `\`${way}\` returned before it had changed the cell. Its work continued afterwards.`,
    expected: `\`${way}\` waits for all its work, so that its caller finds the new value in the cell.`,
    hint: `Is an \`await\` missing? ${way === 'incrementSafely' ? '`lock.run`, ' : ''}\`cell.read\` and \`cell.write\` return promises.`,
  }),
  'not-incremented': ({ way, before, found }: Strings<'way' | 'found'> & { before: number }) => ({
    found: `The cell contained ${before}. After one call of \`${way}\`, the cell contained ${found}.`,
    expected: `the cell contains ${before + 1}, because each call adds 1 to the current value.`,
    hint: 'Does every call read the cell with `await cell.read()`, and write this number plus 1?',
  }),
  'no-update-lost': ({ calls, found }: { calls: number; found: string }) => ({
    found: `The cell contained 0. After ${calls} calls of \`incrementUnsafely\` at the same time, the cell contained ${found}.`,
    expected: 'the cell contains 1. This function must lose updates on purpose: every call reads 0 and writes 1.',
    hint: 'Does your code make one call wait for another call? Remove this protection from `incrementUnsafely`.',
  }),
  'increment-lost': ({ calls, found }: { calls: number; found: string }) => ({
    found: `The cell contained 0. After ${calls} calls of \`incrementSafely\` at the same time, the cell contained ${found}.`,
    expected: `the cell contains ${calls}. Each call must finish its write before the next call reads.`,
    hint: 'Are both `cell.read` and `cell.write` inside the same `lock.run`?',
  }),
  'written-after-error': ({ way, access, found }: Strings<'way' | 'access' | 'found'>) => ({
    found: `The cell contained 5, and \`cell.${access}\` failed. Then \`${way}\` wrote ${found} to the cell.`,
    expected: `\`${way}\` stops after the error, and the cell still contains 5.`,
  }),
  'update-lost': ({ calls, found, expected }: { found: string } & Numbers<'calls' | 'expected'>) => ({
    found: `The cell contained 0. The test called \`incrementSafely\` ${calls === 1 ? 'once' : `${calls} times`}. At the same time, another function added 100 inside \`lock.run\`. In the end, the cell contained ${found}.`,
    expected: `the cell contains ${expected}. The lock must keep other functions out between your read and your write.`,
    hint: 'Does your code use the `lock` from its arguments? Does it hold this lock until `cell.write` has finished?',
  }),
  'lock-kept': ({ way, failed }: { way: string; failed: string | null }) => ({
    found: `${failed ? `\`cell.${failed}\` failed, so \`${way}\` failed too` : `\`${way}\` returned`}. But your code did not release the lock.`,
    expected: `\`${way}\` releases the lock${failed ? ' after an error too' : ''}. Otherwise, all later callers wait forever.`,
    rule: 'A function releases its lock, also after an error',
    hint: 'Which line of your code releases the lock, and does it run in this case? `lock.run` always releases the lock for you.',
  }),

  // Locks
  'second-holder': ({ caller, holder, context }: Numbers<'caller' | 'holder'> & { context: LockContext }) => ({
    found: `Caller ${holder} was still holding the lock. But your \`mutex\` gave the lock to caller ${caller} too.`,
    expected: `caller ${caller} waits until caller ${holder} has finished. Only one caller may hold the lock at a time.`,
    hint: {
      release: 'What happens in your code when the same release function is called a second time?',
      acquire: 'Is there an `await` between checking the lock and taking it? Can one release wake two callers?',
      run: 'Does `run` hold the lock until the promise of `critical` has settled? Can two callers both find the lock free?',
      both: 'Do `run` and `acquire` take the same lock, in one step? Does `run` keep the lock until `critical` has finished?',
    }[context],
  }),
  'caller-overtaken': ({ caller, first }: Numbers<'caller' | 'first'>) => ({
    found: `Caller ${first} requested the lock before caller ${caller}. But your \`mutex\` gave the lock to caller ${caller} first.`,
    expected: `caller ${first} gets the lock first, because it has waited longest.`,
    hint: 'Which waiting caller does a release wake? Until this caller continues, does the lock look free to a new caller?',
  }),
  'caller-waits-forever': ({ caller, isAfterError }: { caller: number; isAfterError: boolean }) => ({
    found: `Caller ${caller} requested the lock, but your \`mutex\` never gave it the lock. All earlier holders had finished.`,
    expected: `caller ${caller} gets the lock as soon as no other caller is using it${isAfterError ? ', also after an error' : ''}. Otherwise, its work never runs.`,
    hint: isAfterError
      ? 'Does `run` release the lock if `critical` fails, or if it throws at once?'
      : 'Does every release wake the next waiting caller? Does it mark the lock as free if no caller is waiting?',
  }),
  'wrong-run-result': ({ found, expected }: Strings<'found' | 'expected'>) => ({
    found: `The \`critical\` function returned ${expected}. But \`run\` returned ${found}.`,
    expected: `\`run\` returns ${expected}, the result of \`critical\`.`,
    hint: 'Which value does `run` return after it has released the lock?',
  }),
  'run-fails': () => ({
    found: 'One call of `run` failed with the error of another caller.',
    expected: 'each call of `run` passes on only the result or the error of its own `critical` function.',
    hint: 'Does the next caller wait for a promise that an earlier error has rejected?',
  }),
  'locks-not-independent': () => ({
    found:
      'The test created two locks with `mutex()`. While one caller held the first lock, another caller could not get the second lock.',
    expected: 'both callers hold their locks at the same time, because the two locks are independent.',
    hint: 'Which variables does your lock use? Are they declared inside `mutex()`?',
  }),
} satisfies MistakeTexts;

/** What two holders of a lock have used: the same function, both functions, or a second release. */
type LockContext = 'acquire' | 'run' | 'both' | 'release';
