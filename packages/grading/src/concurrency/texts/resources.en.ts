/** Mistakes of stage 01 in English: channels, accounts, workers and shared memory. */
import type { MistakeTexts } from '../../texts/texts.ts';

const call = (name: string): string => `\`${name}\``;

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`;

const situation = ({ capacity, sends, receives, isClosed }: ChannelSituation): string =>
  `There were ${count(sends, 'send')} and ${count(receives, 'receive')} on a channel of capacity ${capacity}${isClosed ? ', which was closed' : ''}.`;

export const resources = {
  // Channels
  'wrong-receiver': ({ receive, value, due }: { receive: number; value: string; due: number }) => ({
    found: `\`receive() #${receive}\` returned ${value}.`,
    expected: `\`receive() #${due}\` returns this value, because values and callers keep their order.`,
    hint: 'Do you always take the oldest value and the oldest waiting caller? Can a new caller overtake one that was woken but has not continued yet?',
  }),
  'send-overtaken': ({ send }: { send: string }) => ({
    found: `${call(send)} is still waiting, but a later \`send\` has succeeded.`,
    expected: 'the sender that has waited longest gets the next free place.',
    hint: 'Which waiting sender gets a free place? Can your code skip it, or can a new sender take the place first?',
  }),
  'send-after-close': ({ send, hangs }: { send: string; hangs: boolean }) => ({
    found: `${call(send)} was called after \`close\`, and ${hangs ? 'it waits' : 'it succeeded'}.`,
    expected: 'it fails, because the channel is closed.',
    rule: 'After `close`, new sends fail, and receivers get the remaining values and then `closed`',
    hint: 'At which point does `send` check whether the channel is closed?',
  }),
  'early-send-rejected': ({ send, error }: { send: string; error: string }) => ({
    found: `${call(send)} was called before \`close\`, and failed with "${error}".`,
    expected: 'its value can still be received.',
    hint: 'Which senders does `close` affect: those that are already waiting, or only later ones?',
  }),
  'wrong-waiting-sends': ({ found, expected, ...rest }: ChannelSituation & Numbers) => ({
    found: `${situation(rest)} ${found} of the sends are waiting.`,
    expected: `${expected}, because a send waits exactly as long as its value has neither a free place nor a receiver.`,
    rule: 'A sender waits while the channel is full',
    hint: 'When is the channel full? Which line wakes a waiting sender when a place becomes free?',
  }),
  'wrong-received-values': ({ found, expected, ...rest }: ChannelSituation & Numbers) => ({
    found: `${situation(rest)} ${found} of the receives returned a value.`,
    expected: `${expected}. A receiver must not wait while there is a value.`,
    hint: 'Follow one value from `send` to `receive`. Can it get lost while a caller waits, at `close`, or if it is `undefined`?',
  }),
  'wrong-closed-receives': ({ found, expected, ...rest }: ChannelSituation & Numbers) => ({
    found: `${situation(rest)} ${found} of the receives returned \`{ kind: 'closed' }\`.`,
    expected: `${expected}, because ${rest.isClosed ? 'no value is left for them' : 'the channel is open'}.`,
    rule: 'After `close`, new sends fail, and receivers get the remaining values and then `closed`',
    hint: 'A receiver learns that the channel is closed when no value can arrive any more. Which receivers are still waiting then?',
  }),
  'value-received-twice': ({ value }: { value: string }) => ({
    found: `${value} was received twice, but sent once.`,
    expected: 'each value is received once.',
    hint: 'When a receiver gets a value, does the value also stay in your queue?',
  }),
  'value-never-sent': ({ value }: { value: string }) => ({
    found: `${value} was received, but never sent.`,
    expected: 'only values that were sent.',
    hint: 'A receiver was woken, but another receiver took the value before the first one continued. What does the first one read then?',
  }),
  'wrong-received-object': ({ result }: { result: string }) => ({
    found: `\`receive()\` returned ${result}.`,
    expected: "`{ kind: 'value', value }` or `{ kind: 'closed' }`.",
    hint: 'Compare the result with the type `Received` in `packages/concurrency/src/stage.ts`.',
  }),

  // Accounts
  'access-without-lock': ({ id, access, unlocked }: { id: number; access: 'read' | 'write'; unlocked: number }) => ({
    found: `A transfer ${access === 'read' ? 'read' : 'wrote'} account ${id} while ${unlocked === id ? 'its lock' : `the lock of account ${unlocked}`} was not held.`,
    expected: 'both locks are held from the first read to the last write.',
    hint: 'Which of your lines use an account? Compare them with the part of your code that holds the locks.',
  }),
  'money-in-transit': ({ found, expected }: { found: string; expected: number }) => ({
    found: `After a transfer released its locks, the accounts had ${found} in total.`,
    expected: `${expected}. A transfer holds both locks until the money has arrived.`,
    hint: 'Another transfer may run between your two writes. Which locks do you hold there?',
  }),
  'wrong-balance': ({ id, before, found, expected, transfers }: Balance) => ({
    found: `Account ${id} had ${before}. After ${transfers.map(call).join(' and ')}, it has ${found}.`,
    expected: `${expected}.`,
    hint: 'Compare each written balance in the events with the read before it. Is the difference `amount`? Did you hold both locks from the check of the balance to the last write?',
  }),
  deadlock: ({ transfers, accounts }: { transfers: readonly string[]; accounts: readonly number[] }) => ({
    found: `${transfers.map(call).join(' and ')} never ${transfers.length === 1 ? 'ends' : 'end'}. ${accounts.length === 0 ? 'No lock is held' : `The locks of these accounts are held: ${accounts.join(', ')}`}.`,
    expected: 'every transfer ends, whatever the other transfers do.',
    rule: 'Transfers take each lock once, all in the same order, and release it',
    ...(accounts.length === 1 && {
      hint: 'Does a transfer request a lock that it already holds, or that an earlier transfer never released?',
    }),
  }),
  'account-locks-not-released': ({ accounts }: { accounts: readonly number[] }) => ({
    found: `All transfers have ended, but the locks of these accounts are still held: ${accounts.join(', ')}.`,
    expected: 'a transfer releases both locks, also after an error.',
    hint: 'What releases each of the two locks if `read` or `write` fails?',
  }),
  'overdraft-accepted': ({ transfer, balance, hangs }: { transfer: string; balance: number; hangs: boolean }) => ({
    found: `The account \`from\` has ${balance}, but ${call(transfer)} ${hangs ? 'never ends' : 'succeeded'}.`,
    expected: 'the transfer fails, because the account has too little money.',
    hint: 'When does your code compare the balance with the amount?',
  }),
  'transfer-refused': ({ transfer, error }: { transfer: string; error: string }) => ({
    found: `\`${transfer}\` failed with "${error}".`,
    expected: 'it succeeds, because the account has enough money.',
    hint: 'When does your code refuse a transfer? Refuse it only if `from` has less than `amount`.',
  }),
  'no-error-object': ({ transfer, error }: { transfer: string; error: string }) => ({
    found: `${call(transfer)} failed with ${error}.`,
    expected: 'an `Error` that gives the reason.',
    hint: 'Which value does your code throw if the account has too little money?',
  }),
  'failed-transfer-moved-money': ({ transfer, balances }: { transfer: string; balances: readonly string[] }) => ({
    found: `${call(transfer)} failed, and the accounts have ${balances.join(' and ')}.`,
    expected: 'the same balances as before, because a refused transfer changes nothing.',
    hint: 'Does your code check the balance before it writes for the first time?',
  }),

  // Workers
  'invalid-range': ({ from, to }: { from: string; to: string }) => ({
    found: `Your code called \`workers.run(${from}, ${to})\`.`,
    expected: 'two whole numbers, and the second is not smaller than the first.',
    hint: 'Compute the borders of the parts by hand for the range 10 to 13 and 8 workers.',
  }),
  'wrong-sum': ({ call: name, found, expected }: { call: string; found: string; expected: number }) => ({
    found: `${call(name)} returned ${found}.`,
    expected: `${expected}, the sum of the results of all workers.`,
    hint: 'Several workers finish at different times. Does your code add every result? Is there an `await` between reading and writing the sum?',
  }),
  'work-not-divided': ({ call: name, workers, found, expected }: { call: string; workers: number } & Numbers) => ({
    found: `${call(name)} took ${found} ms with ${count(workers, 'worker')}, which need a millisecond for each number.`,
    expected: `about ${expected} ms, because all workers run at the same time on parts of about equal size.`,
    hint: 'How long is each part? Do you start all workers before you wait for the first result?',
  }),
  'number-left-out': ({ number, from, to }: { number: number; from: number; to: number }) => ({
    found: `For the range from ${from} to below ${to}, no worker received the number ${number}.`,
    expected: 'each number is checked by one worker.',
    hint: 'Does your code pass every part to `workers.run`? Do the parts cover the whole range, including the borders and the remainder?',
  }),
  'number-counted-twice': ({ number, from, to }: { number: number; from: number; to: number }) => ({
    found: `For the range from ${from} to below ${to}, the number ${number} was given to two workers, or it is outside the range.`,
    expected: 'each number of the range is checked by one worker.',
    hint: 'Write down the range of each part. Does the first part begin at `from`, and each other part where the previous one ends?',
  }),
  'wrong-end-of-range': ({ found, expected }: Numbers) => ({
    found: `The parts of the workers end before ${found}.`,
    expected: `they end before ${expected}, the end of the range.`,
    hint: 'What happens to the rest if the range cannot be divided equally?',
  }),

  // Shared memory
  'wrong-counter': ({ call: name, before, added, found, expected }: Counter) => ({
    found: `The counter was ${before}. After ${call(name)}${added === 0 ? '' : `, while another thread added ${added}`}, the counter is ${found}.`,
    expected: `${expected}.`,
    ...(added === 0 && { hint: 'Which value does your loop start from, and how often does it run?' }),
  }),
  'other-elements-changed': ({ way }: { way: string }) => ({
    found: `${call(way)} changed other elements than \`counter[0]\`.`,
    expected: 'the other elements do not change.',
    hint: 'Which index does your code use?',
  }),
  'unsafe-uses-atomics': () => ({
    found: '`addUnsafely` used `Atomics`.',
    expected: 'it reads and writes `counter[0]` like any number, to show how updates are lost.',
    hint: 'This function is wrong on purpose. How would you write it if there were only one thread?',
  }),
  'unsafe-loses-nothing': ({ times, added }: { times: number; added: number }) => ({
    found: `\`addUnsafely(counter, ${times})\` lost no update, although another thread changed the counter ${added} times.`,
    expected: 'it reads the counter and writes the value plus 1, so that updates are lost.',
    hint: 'This function is wrong on purpose. How would you write it if there were only one thread?',
  }),
  'other-array-used': ({ way }: { way: string }) => ({
    found: `${call(way)} changed the memory through an array of its own.`,
    expected: 'it uses only `counter` and `Atomics`, so that the test can observe it.',
    hint: 'Does your code create another array for the same buffer?',
  }),
  'parallel-updates-lost': ({ times, found, expected }: { times: number } & Numbers) => ({
    found: `Two threads called \`addSafely(counter, ${times})\` at the same time, and the counter is ${found}.`,
    expected: `${expected}.`,
  }),
} satisfies MistakeTexts;

interface ChannelSituation {
  capacity: number;
  sends: number;
  receives: number;
  isClosed: boolean;
}

interface Numbers {
  found: number;
  expected: number;
}

interface Balance {
  id: number;
  before: number;
  found: string;
  expected: number;
  transfers: readonly string[];
}

interface Counter extends Numbers {
  call: string;
  before: number;
  added: number;
}
