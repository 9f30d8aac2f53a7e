/** Mistakes of stage 01 in English: channels, accounts, workers and shared memory. */
import type { MistakeTexts } from '../../../texts/texts.ts';
import { count, type Numbers, type Strings } from './mistakes.en.ts';

export type Transfer = readonly [from: number, to: number, amount: number];
type Transfers = { transfers: readonly Transfer[] };
type Accounts = { accounts: readonly number[] };
type Primes = { expected: number; primes: number[] };

/** A transfer, and the balance of the account `from` before it. */
export type Attempt = Numbers<'from' | 'to' | 'amount' | 'balance'>;

/** `ahead`: the number of earlier values that no receiver has taken. */
type Send = { send: string } & Numbers<'capacity' | 'ahead' | 'receives'>;

/** `found` and `expected` are null for a receiver that waits. */
type Receive = Numbers<'receiver' | 'sent'> & Record<'found' | 'expected', string | null>;

export const closed = "`{ kind: 'closed' }`";
/** Returns whether a condition such as `if (value)` takes this printed value for a missing one. */
export const looksMissing = (value: string | null): boolean => /^`(undefined|null|0|''|false)`$/.test(value ?? '');
const closeRule = 'After `close`, new sends fail, and receivers get the remaining values and then `closed`';
const onPurposeHint = 'This function is wrong on purpose. How would you write it if there were only one thread?';

const ahead = ({ capacity, ahead }: Send): string =>
  `The channel had the capacity ${capacity}, and ${ahead === 0 ? 'no earlier value was' : ahead === 1 ? '1 earlier value was' : `${ahead} earlier values were`} left in it.`;
const transfer = ([from, to, amount]: Transfer): string =>
  `a transfer of ${amount} from account ${from} to account ${to}`;
const attempt = ({ from, to, amount, balance }: Attempt): string =>
  `Account ${from} had a balance of ${balance}. The test started ${transfer([from, to, amount])}.`;
const accountsOf = (ids: readonly number[]): string => `account${ids.length > 1 ? 's' : ''} ${ids.join(' and ')}`;

function askAboutWaiting(receiver: number, expected: string | null): string {
  if (looksMissing(expected)) return ` Does it also work for the value ${expected}?`;
  return receiver > 1 ? ' Do you remove a receiver from the queue when it gets its value?' : '';
}

export const resources = {
  // Channels
  'wrong-receive': ({ receiver, sent, found, expected }: Receive) => ({
    found: `The test sent ${sent === 0 ? 'no value' : count(sent, 'value')}${expected === closed ? ' and closed the channel' : ''}. Receiver ${receiver} called \`receive()\` and ${found ? `got ${found}` : 'kept waiting'}.`,
    expected: !expected
      ? `receiver ${receiver} waits. ${sent === 0 ? 'The channel is empty' : 'Each value goes only to the receiver that has waited longest'}.`
      : `receiver ${receiver} gets ${expected}${expected === closed ? ', because no value is left for it' : '. Receivers get the values in the order of sending'}.`,
    ...([found, expected].includes(closed) && { rule: closeRule }),
    hint:
      expected === closed
        ? 'Does `close` wake every waiting receiver? What does a receiver do when the channel is closed and empty?'
        : found === closed
          ? 'Are there values left when your code returns `closed`? Also think of the values of waiting senders.'
          : found
            ? 'Does each value go to exactly one receiver, the oldest value to the oldest receiver? Can a new caller overtake a caller that was just woken?'
            : `Which line passes a value to a waiting receiver?${askAboutWaiting(receiver, expected)}`,
  }),
  'send-does-not-wait': (values: Send) => ({
    found: `${ahead(values)} So the channel was full. But \`${values.send}\` returned without waiting.`,
    expected: `\`${values.send}\` waits until a receiver has made room for its value. Otherwise, a fast sender fills the memory.`,
    rule: 'A sender waits while the channel is full. Waiting senders continue in order',
    hint:
      values.receives === 0
        ? 'How does your `send` decide that the channel is full? Does it `await` a free place?'
        : 'One place becomes free. Does only the sender that has waited longest get this place?',
  }),
  'send-keeps-waiting': (values: Send) => ({
    found: `${ahead(values)} So there was room for another value. But \`${values.send}\` kept waiting.`,
    expected: `\`${values.send}\` returns as soon as the channel has room for its value. Otherwise, the sender loses time, or never continues.`,
    rule: 'A sender waits only while the channel is full',
    hint:
      values.receives === 0
        ? 'How does your `send` decide that the channel is full? Does each channel have its own values and its own `capacity`?'
        : 'How does your `send` decide that the channel is full? If it was full, which line of `receive` wakes the sender that has waited longest?',
  }),
  'send-after-close': ({ send, hangs }: { send: string; hangs: boolean }) => ({
    found: `The test closed the channel, and then called \`${send}\`. This call ${hangs ? 'kept waiting' : 'succeeded'}.`,
    expected: 'the call fails with an error, because a closed channel accepts no new values.',
    rule: closeRule,
    hint: 'Does `send` first check whether the channel is closed?',
  }),
  'waiting-send-rejected': ({ send, error }: Strings<'send' | 'error'>) => ({
    found: `The test called \`${send}\`, and closed the channel afterwards. This \`send\` failed with the error ${error}.`,
    expected: 'this `send` does not fail, because it began before `close`. A receiver can still get its value.',
    rule: closeRule,
    hint: 'Does your `send` check for `close` again after it has waited?',
  }),
  'wrong-received-object': ({ result }: Strings<'result'>) => ({
    found: `\`receive()\` returned ${result}.`,
    expected: `\`receive()\` returns \`{ kind: 'value', value }\` or ${closed}.`,
    hint: 'Compare the result with the type `Received` in `packages/concurrency/src/stage.ts`.',
  }),

  // Accounts
  'access-without-lock': ({ id, access, unlocked }: Numbers<'id' | 'unlocked'> & { access: 'read' | 'write' }) => ({
    found: `\`transfer\` ${access === 'read' ? 'read' : 'wrote'} the balance of account ${id}. At this moment, account ${unlocked} was not locked.`,
    expected:
      '`transfer` holds the locks of both accounts from its first read to its last write. Otherwise, another transfer can run in between.',
    hint: 'Is every `read` and `write` inside the part of your code that holds both locks? Does your code `await` each of them there?',
  }),
  'money-in-transit': ({ found, expected }: { found: string; expected: number }) => ({
    found: `The accounts had ${expected} in total at the start. At a moment when no account was locked, they had ${found} in total.`,
    expected: `the total is ${expected} whenever no account is locked. \`transfer\` holds both locks until it has written both balances.`,
    hint: 'Another transfer may run between your two writes. Which locks do you hold there?',
  }),
  'balance-differs': (values: Numbers<'id' | 'before' | 'expected'> & Strings<'found'> & Transfers) => ({
    found: `Account ${values.id} had a balance of ${values.before}. The test ran ${values.transfers.map(transfer).join(', and ')}. Then account ${values.id} had ${values.found}.`,
    expected: `account ${values.id} has ${values.expected}. ${values.transfers.some(([from, to]) => from === to) ? 'A transfer to the same account changes nothing' : 'Each transfer moves exactly its amount'}.`,
    hint: 'Compare the marked write with the read before it. Is the difference `amount`, and was the balance still up to date?',
  }),
  'money-spent-twice': ({ found }: Strings<'found'>) => ({
    found: `Account 1 had a balance of 100. Two transfers of 60 from account 1 ran at the same time. Then account 1 had ${found}.`,
    expected: 'account 1 has 40. One transfer succeeds, and the other fails because only 40 are left.',
    hint: 'Does your code hold both locks without a break, from the check of the balance to the last write?',
  }),
  'transfers-wait-forever': ({ transfers, accounts }: Transfers & Accounts) => ({
    found: `The test started ${transfers.map(transfer).join(', and ')}. ${transfers.length === 1 ? 'This transfer' : 'These transfers'} waited forever.${accounts.length > 0 ? ` Your code kept ${accountsOf(accounts)} locked.` : ''}`,
    expected: 'every transfer ends. A transfer must never wait for a lock that cannot become free.',
    hint:
      accounts.length > 1
        ? 'Each transfer holds one lock and waits for another one. How can all transfers agree on which account to lock first?'
        : 'Does your code request a lock that it already holds, for example if `from` and `to` are the same account?',
  }),
  'account-locks-kept': ({ accounts, hasFailed }: Accounts & { hasFailed: boolean }) => ({
    found: `\`transfer\` ${hasFailed ? 'failed with an error' : 'returned'}, and left ${accountsOf(accounts)} locked.`,
    expected: `\`transfer\` releases both locks${hasFailed ? ' after an error too' : ''}. Otherwise, later transfers wait forever.`,
    hint: 'Which lines release the two locks? Do they run however your function ends?',
  }),
  'overdraft-not-refused': (values: Attempt & { hangs: boolean }) => ({
    found: `${attempt(values)} \`transfer\` ${values.hangs ? 'waited forever' : 'returned without an error'}.`,
    expected: `\`transfer\` fails with an \`Error\`, because account ${values.from} has too little money.`,
    hint: 'Does your code compare the balance with `amount`? Does it throw an `Error` if the balance is too low?',
  }),
  'valid-transfer-refused': (values: Attempt & { error: string }) => ({
    found: `${attempt(values)} \`transfer\` failed with the error ${values.error}.`,
    expected: `the transfer succeeds, because account ${values.from} has enough money.`,
    hint: 'When does your code refuse a transfer? Refuse it only if `from` has less than `amount`.',
  }),
  'no-error-object': ({ error }: Strings<'error'>) => ({
    found: `An account had too little money. \`transfer\` threw ${error}, which is not an \`Error\` object.`,
    expected: '`transfer` throws `new Error(…)` with the reason.',
    hint: 'Which value does your code throw if the account has too little money?',
  }),
  'refused-transfer-moved-money': ({ id, found, expected }: Numbers<'id' | 'expected'> & { found: string }) => ({
    found: `\`transfer\` failed because of too little money. But it changed the balance of account ${id} from ${expected} to ${found}.`,
    expected: `account ${id} still has ${expected}, because a refused transfer changes nothing.`,
    hint: 'Does your code check the balance before it writes for the first time?',
  }),

  // Workers
  'wrong-prime-count': ({ call, found, expected, primes }: Strings<'call' | 'found'> & Primes) => ({
    found: `\`${call}\` returned ${found}.`,
    expected: `the call returns ${expected}. The range includes its start but not its end, and contains ${count(expected, 'prime')}${primes.length > 0 ? `: ${primes.join(', ')}` : ''}.`,
    rule: '`countPrimes` counts the primes p with `from` <= p < `to`',
    hint: 'Which numbers does your code count? Check 0, 1, 2, squares such as 9, and both ends of the range.',
  }),
  'invalid-range': ({ from, to }: Strings<'from' | 'to'>) => ({
    found: `Your code called \`workers.run(${from}, ${to})\`.`,
    expected: 'both arguments are whole numbers, and the second is not smaller than the first.',
    hint: 'Compute the borders of the parts by hand for the range 10 to 13 and 8 workers.',
  }),
  'sum-differs': ({ results, found, expected }: { results: number[]; found: string; expected: number }) => ({
    found: `The workers of this test returned made-up counts: ${results.join(', ')}. \`countPrimesOn\` returned ${found}.`,
    expected: `\`countPrimesOn\` returns ${expected}, the sum of these counts.`,
    hint: 'Does your code add every count? Is there an `await` between reading the sum and writing it, as in `sum += await …`?',
  }),
  'workers-too-slow': (values: Numbers<'numbers' | 'workers' | 'found' | 'expected'>) => ({
    found: `\`countPrimesOn\` had ${values.numbers} numbers to check, and ${count(values.workers, 'worker')}. A worker needs 1 ms per number. Your code needed ${values.found} ms.`,
    expected: `your code needs about ${values.expected} ms. All workers run at the same time, each with about ${count(values.expected, 'number')}.`,
    hint: 'Does each worker get a part of about the same length? Do you start all workers before your first `await`?',
  }),
  'wrong-parts': ({ number, from, to, workers }: Numbers<'number' | 'from' | 'to' | 'workers'>) => ({
    found: `The test called \`countPrimesOn(workers, ${from}, ${to})\`, for the numbers ${from} to ${to - 1}. Your code gave the number ${number} to ${workers === 0 ? 'no worker' : count(workers, 'worker')}.`,
    expected: `exactly one worker gets each number from ${from} to ${to - 1}, and no worker gets another number. \`workers.run(a, b)\` checks the numbers from a to b - 1.`,
    hint: 'Does every part go to a worker, from `from` up to `to`? Does each part begin where the previous part ends?',
  }),
  'wrong-speed-up': (values: Numbers<'share' | 'workers' | 'expected' | 'seconds'> & { found: string }) => ({
    found: `\`speedUp(${values.share}, ${values.workers})\` returned ${values.found}.`,
    expected: `the call returns ${values.expected}. Take a job of 100 s, of which ${Number((100 * values.share).toFixed(1))} s can run in parallel. With ${count(values.workers, 'worker')}, the job takes ${values.seconds} s. So the speed-up is 100 / ${values.seconds}.`,
    hint: 'Only the parallel share is divided among the workers. Does your code return the old time divided by the new time?',
  }),

  // Shared memory
  'wrong-count': ({ way, times, found, expected }: { way: string } & Numbers<'times' | 'found' | 'expected'>) => ({
    found: `The counter was 7, and no other thread was running. After \`${way}(counter, ${times})\`, the counter was ${found}.`,
    expected: `the counter is ${expected}, because the call adds ${times} to 7.`,
    hint: 'Does your code add to the value that is already in `counter[0]`? Does it add 1 exactly `times` times?',
  }),
  'count-lost': ({ times, added, found, expected }: Numbers<'times' | 'added' | 'found' | 'expected'>) => ({
    found: `The counter was 0. The test called \`addSafely(counter, ${times})\`. During this call, another thread added ${added}. In the end, the counter was ${found}.`,
    expected: `the counter is ${expected}: ${times} from your code and ${added} from the other thread.`,
    hint: 'Which function of `Atomics` reads and adds in one step?',
  }),
  'other-elements-changed': ({ way }: Strings<'way'>) => ({
    found: `\`${way}\` changed \`counter[1]\` or \`counter[2]\`.`,
    expected: `\`${way}\` changes only \`counter[0]\`.`,
    hint: 'Which index does your code use?',
  }),
  'unsafe-uses-atomics': () => ({
    found: '`addUnsafely` called a function of `Atomics`.',
    expected:
      '`addUnsafely` reads and writes `counter[0]` without `Atomics`. Its purpose is to show how updates are lost.',
    hint: onPurposeHint,
  }),
  'unsafe-loses-nothing': ({ times, added }: Numbers<'times' | 'added'>) => ({
    found: `Another thread changed the counter ${added} times during \`addUnsafely(counter, ${times})\`. No update was lost.`,
    expected: '`addUnsafely` reads the counter and writes the value plus 1, so that updates are lost.',
    hint: onPurposeHint,
  }),
  'other-array-used': ({ way }: Strings<'way'>) => ({
    found: `\`${way}\` changed the counter through a second array on the same memory.`,
    expected: `\`${way}\` uses the given array \`counter\` directly. The test cannot check accesses through another array.`,
    hint: 'Does your code create another array, for example from `counter.buffer`?',
  }),
  'parallel-updates-lost': ({ times, found, expected }: Numbers<'times' | 'found' | 'expected'>) => ({
    found: `The counter was 0. Two threads called \`addSafely(counter, ${times})\` at the same time. Then the counter was ${found}.`,
    expected: `the counter is ${expected}, because no update is lost.`,
  }),
} satisfies MistakeTexts;
