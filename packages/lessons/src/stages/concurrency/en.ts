/** The English texts of stage 01: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    'one-after-another': {
      before: 'Three tasks are ready to run, but none of them starts.',
      serial: 'Three tasks need 900 ms, one after another. `allAtOnce` does not start them yet.',
      after:
        'Three tasks wait instead of calculating. They need 900 ms one after another, but only 400 ms all at once.',
    },
    'lost-update': {
      before: 'Two callers should each add 1 to a cell, but the cell stays at 5.',
      lost: 'Two callers each add 1 to 5, and the result is 6: you have lost an update. `incrementSafely` does not change the cell yet.',
      'still-lost': 'Two callers each add 1 to 5, and the result is 6. Both of your functions lose an update.',
      after:
        'Two callers each add 1 to 5. Without the lock, the result is 6: one update is lost. With the lock, it is 7.',
    },
    'at-most': {
      before: 'Two of three tasks may run at the same time, but none of them starts.',
      after: 'Two of three tasks run at the same time. C starts as soon as B has finished.',
    },
    mutex: {
      before: 'Three tasks need the same lock, but none of them gets it.',
      after: 'Three tasks request your lock at the same time, and hold it one after another.',
    },
  },
  prevents: {
    'one-after-another':
      'Tasks that depend on each other can go wrong if they overlap, and independent ones waste time if they wait.',
    'at-most': 'Without a limit, a thousand tasks at once can use up the connections or the memory.',
    'long-loop': 'While a loop blocks the thread, a server replies to no request and sends no heartbeat.',
    future: 'If a result can change or be missed, two readers act on different values, or one waits forever.',
    'lost-update': 'Two callers that read the same old value overwrite each other, and one update is lost.',
    mutex: 'If two callers hold the lock, updates can be lost, and an unfair lock can let one caller wait forever.',
    channel: 'A channel that loses or reorders values makes its receiver skip work or do it in the wrong order.',
    'two-locks': 'Two transfers that each hold one lock and wait for the other never finish.',
    workers: 'If the workers’ ranges overlap or leave a gap, the total can be wrong.',
    'shared-counter': 'Two threads that read and write the same memory separately can lose each other’s updates.',
    amdahl: 'An estimate that ignores the serial part promises more speed-up than the extra workers can give.',
  },
};
