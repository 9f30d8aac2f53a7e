/**
 * The events of stage 01 in English, for the trace of a failure. Events that are shown as code, such as `close()`, need no text.
 */
export const events = {
  at: '{ms} ms: {event}',

  // Tasks
  'task-starts': 'task {task} starts',
  'task-ends': 'task {task} ends',
  'task-fails': 'task {task} fails',
  'task-throws': 'task {task} throws an error as soon as it is called',
  'call-ends': '{name} ends',

  // Loops
  'loop-progress': 'loop {loop} has called {steps} steps',
  'late-coroutine': 'another function continues. It was due at {due} ms',

  // Shared cells
  'other-adds': 'another function adds 100',

  // Locks
  'lock-requested': '{name} requests the lock',
  'lock-acquired': '{name} gets the lock',
  'function-returns': 'the function of {name} returns',
  'function-fails': 'the function of {name} fails',
  'function-throws': 'the function of {name} throws an error before its first await',
  'release-called': '{name} calls release()',
  'release-called-again': '{name} calls release() again',
  'release-throws': 'this second release() throws an error',

  // Accounts
  'account-lock-requested': 'a transfer requests the lock of account {id}',
  'account-lock-acquired': 'a transfer gets the lock of account {id}',
  'account-lock-released': 'the lock of account {id} is released',
  'account-read': 'account {id} is read: {balance}',
  'account-written': 'account {id} is written: {balance}',
  'account-read-fails': 'reading account {id} fails',
  'account-write-fails': 'writing account {id} fails',

  // Channels
  'calls-without-pause': 'all functions wait. Then these calls follow without a pause:',

  // Workers
  'worker-starts': 'a worker starts with the numbers from {from} to below {to}',
  'worker-ends': 'the worker with the numbers from {from} to below {to} has finished',
  'worker-fails': 'the worker with the numbers from {from} to below {to} fails',

  // Shared memory
  'own-access': 'your thread: {access}. The counter is {value}',
  'other-thread-adds': 'another thread adds 1. The counter is {value}',
} as const;
