/** The released mistakes of stage 01 that have other ids or values today. */
import { type FormerMistakes, from, renamed } from './former-mistake.ts';

type Numbers<Name extends string> = Record<Name, number>;

const transfer = ({ from, to, amount }: Numbers<'from' | 'to' | 'amount'>): string =>
  `transfer(${from}, ${to}, ${amount})`;

/** Returns the `when` of a mistake in which `wrong-parts` gave a number to this many workers. */
const givenTo =
  (isCount: (workers: number) => boolean) =>
  ({ number, from, to, workers }: Numbers<'number' | 'from' | 'to' | 'workers'>): boolean =>
    from <= number && number < to && isCount(workers);

export const concurrency: FormerMistakes = {
  'wrong-result': {
    now: ['wrong-task-results', 'wrong-run-result', 'wrong-prime-count', 'wrong-speed-up'],
    values: {
      call: ({ way, share, workers }: { way?: string; share?: number; workers?: number }) =>
        way ?? (share === undefined ? 'run' : `speedUp(${share}, ${workers})`),
    },
  },
  'never-settles': renamed('reader-waits-forever'),
  'error-lost': renamed('error-ignored'),
  'error-replaced': renamed('other-error'),
  'calls-not-independent': renamed('calls-share-state'),
  'endless-turns': { now: ['endless-waits'], values: { turns: from('waits') } },
  'started-after-error': renamed('continued-after-error'),
  'continues-after-error': renamed('continued-after-error'),
  'returned-before-tasks': renamed('returned-before-task'),
  // The test stops when the second task starts, or the first one above the limit.
  'tasks-overlap': { now: ['previous-task-running'], values: { running: () => 2 } },
  'too-many-tasks': { now: ['limit-exceeded'], values: { running: ({ limit }: Numbers<'limit'>) => limit + 1 } },
  'wrong-task-order': renamed('task-skipped'),
  'tasks-left-out': renamed('task-left-out'),
  'task-not-finished': renamed('task-left-out'),
  'wrong-duration': renamed('not-started-at-once'),
  'wrong-start-times': renamed('task-started-late'),
  'wrong-pool-duration': renamed('task-started-late'),
  'too-few-tasks': renamed('task-started-late'),
  'place-lost-after-error': renamed('task-left-out'),
  'thread-blocked': renamed('loop-blocks-thread'),
  'wrong-settle-result': renamed('wrong-settle-return'),
  'wrong-value': renamed('wrong-read', 'futures-share-state'),
  'wrong-cell': { now: ['increment-lost', 'no-update-lost'], values: { expected: from('calls') } },
  'wrong-cell-after-error': renamed('written-after-error'),
  'other-write-lost': renamed('not-incremented'),
  'lock-not-released': renamed('lock-kept'),
  'two-holders': renamed('second-holder'),
  'lock-overtaken': renamed('caller-overtaken'),
  'lock-never-acquired': renamed('caller-waits-forever'),
  'wrong-receiver': { now: ['wrong-receive'], values: { receive: from('receiver'), value: from('found') } },
  'wrong-received-values': renamed('wrong-receive'),
  'wrong-closed-receives': renamed('wrong-receive'),
  'value-received-twice': { now: ['wrong-receive'], values: { value: from('found') } },
  'value-never-sent': { now: ['wrong-receive'], values: { value: from('found') } },
  'values-lost': renamed('wrong-receive'),
  'wrong-order-of-values': renamed('wrong-receive'),
  'send-overtaken': renamed('send-does-not-wait'),
  'wrong-waiting-sends': renamed('send-does-not-wait', 'send-keeps-waiting'),
  'early-send-rejected': renamed('waiting-send-rejected'),
  'wrong-balance': renamed('balance-differs', 'money-spent-twice'),
  deadlock: renamed('transfers-wait-forever'),
  'account-locks-not-released': renamed('account-locks-kept'),
  'overdraft-accepted': { now: ['overdraft-not-refused'], values: { transfer } },
  'transfer-refused': { now: ['valid-transfer-refused'], values: { transfer } },
  'failed-transfer-moved-money': renamed('refused-transfer-moved-money'),
  'wrong-sum': renamed('sum-differs'),
  'work-not-divided': renamed('workers-too-slow'),
  'number-left-out': { now: ['wrong-parts'], when: givenTo((workers) => workers === 0) },
  'number-counted-twice': { now: ['wrong-parts'], when: givenTo((workers) => workers > 1) },
  'wrong-end-of-range': { now: ['wrong-parts'], when: (values) => !givenTo(() => true)(values) },
  'wrong-counter': renamed('wrong-count', 'count-lost'),
};
