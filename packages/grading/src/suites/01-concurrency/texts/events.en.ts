/** The events of stage 01 in English, for the trace of a failure. The events of tasks and workers continue the text `at`. */
export const events = {
  at: 'At {ms} ms, {event}',
  'test-calls': 'The test calls `{name}`.',
  'call-ends': '`{name}` returns.',
  'call-returns': '`{name}` returns {value}.',
  'call-fails': '`{name}` fails with the error {error}.',

  // Tasks
  'runner-called': 'The test calls `{way}` with {given}.',
  'pool-called': 'The test calls `atMost` with {given} and the limit {limit}.',
  'one-task': 'one task',
  'several-tasks': '{count} tasks',
  'task-starts': 'your code starts task {task}.',
  'task-ends': 'task {task} returns {value}.',
  'task-fails': 'task {task} fails with the error {error}.',
  'task-throws': 'task {task} throws the error {error} at once. It returns no promise.',

  // Futures
  'settle-called': 'The test calls `{call}`, which returns {found}.',
  'reader-calls': 'Reader {reader} calls `read()`.',
  'reader-gets': 'Reader {reader} gets the value {value}.',
  'reader-fails': 'Reader {reader} gets the error {error}.',

  // Shared cells
  'increment-called': 'The cell contains {value}. The test calls `{way}`.',
  'increments-called': 'The cell contains 0. The test starts {calls} calls of `{way}` at the same time.',
  'cell-read': '{who} reads {value} from the cell.',
  'cell-written': '{who} writes {value} to the cell.',
  'your-code': 'Your code',
  'one-call': 'One of the calls',
  'other-function': 'Another function',

  // Locks
  'lock-requested': 'Caller {caller} requests the lock with `{by}`.',
  'lock-acquired': 'Caller {caller} gets the lock.',
  'function-returns': 'The `critical` function of caller {caller} returns.',
  'function-fails': 'The `critical` function of caller {caller} fails with the error {error}.',
  'function-throws':
    'The `critical` function of caller {caller} throws the error {error} at once. It returns no promise.',
  'run-returns': '`run` returns {value} to caller {caller}.',
  'run-rejects': 'The `run` of caller {caller} fails with the error {error}.',
  'release-called': 'Caller {caller} releases the lock.',
  'release-called-again': 'Caller {caller} calls its release function a second time.',

  // Channels
  'channel-created': 'The test creates a channel with capacity {capacity}.',
  'without-pause': '{event} This happens right after the previous call.',
  'receiver-calls': 'Receiver {receiver} calls `receive()`.',
  'receiver-gets': 'Receiver {receiver} gets {value}.',

  // Accounts
  'transfer-starts': 'The test starts a transfer of {amount} from account {from} to account {to}.',
  'account-lock-awaited': 'Your code waits for the lock of account {id}, which is already held.',
  'account-lock-acquired': 'Your code locks account {id}.',
  'account-lock-released': 'Your code releases the lock of account {id}.',
  'account-read': 'Your code reads the balance {balance} from account {id}.',
  'account-written': 'Your code writes the balance {balance} to account {id}.',
  'account-fails': 'Your code calls `{access}` on account {id}. The call fails with the error {error}.',

  // Workers
  'worker-starts': 'a worker starts your call `workers.run({from}, {to})`.',
  'worker-ends': '`workers.run({from}, {to})` returns {value}.',
  'worker-fails': '`workers.run({from}, {to})` fails with the error {error}.',

  // Shared memory
  'counter-read': 'Your code reads {value} from `counter[0]`.',
  'counter-loaded': 'Your code reads {value} with `Atomics.load`.',
  'counter-written': 'Your code writes {value} to `counter[0]`.',
  'counter-changed': 'Your code calls `{name}`, which changes the counter from {before} to {value}.',
  'counter-unchanged': 'Your code uses `{name}`. The counter was {value} before, and is {value} afterwards.',
  'exchange-fails':
    'Your code calls `Atomics.compareExchange`. The call changes nothing, so the counter stays {value}.',
  'exchange-stores-same':
    'Your code calls `Atomics.compareExchange`. The call stores {value}, which the counter already contains.',
  'other-thread-adds': 'Another thread adds 1. Now the counter is {value}.',
} as const;
