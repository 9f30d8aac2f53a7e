/** The mistakes of stage 11, in English. */

import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import type { Calculation, Call, Cause, Name, RandomUse, Results, WrongResult } from './values.ts';

/** Describes the arguments of a call. Leaves out the random bytes. */
function got({ name, args: [a, b, c] }: Call): string {
  const items = a?.slice(1, -1);
  const inputs: Record<Name, string> = {
    evaluateModulo: `the coefficients ${a}, x = ${b}, and the prime ${c}`,
    recoverModulo: `the prime ${b} and the points ${items}`,
    multiply: `the bytes ${a} and ${b}`,
    divide: `a = ${a} and b = ${b}`,
    evaluate: `the coefficients ${a} and x = ${b}`,
    interpolate: `x = ${b} and these points: ${items}`,
    split: `the secret ${a}, \`shares\` = ${b}, and \`threshold\` = ${c}`,
    combine: items ? `these shares: ${items}` : 'an empty list of shares',
    refresh: `\`threshold\` = ${b} and these shares: ${items}`,
  };
  return `The test called \`${name}\` with ${inputs[name]}.`;
}

const resultReasons = ({ expected, polynomial, args }: WrongResult): Record<Calculation, string> => ({
  evaluateModulo: `, the value of ${polynomial} at x = ${args[1]}, modulo the prime`,
  recoverModulo: `. Modulo the prime, the points lie on the polynomial ${polynomial}, and its constant term is the secret`,
  multiply: ', the product of these bytes in GF(256)',
  divide: `, because ${expected} multiplied by ${args[1]} is ${args[0]} in GF(256)`,
  evaluate: `, the value of ${polynomial} at x = ${args[1]}, calculated in GF(256)`,
  interpolate: `. In GF(256), the points lie on the polynomial ${polynomial}. Its value at x = ${args[1]} is ${expected}`,
  combine: ', the secret from which the test made these shares',
});

/** The reason why a call must throw. */
export type ErrorReason = keyof typeof errorReasons;

const errorReasons = {
  'divisor-zero': 'nothing can be divided by 0.',
  'empty-secret': 'the secret is empty.',
  'threshold-below-2': '`threshold` must be at least 2. Otherwise a single share reveals the secret.',
  'threshold-above-shares': '`threshold` is larger than `shares`. The secret could never be recovered.',
  'too-many-shares': 'at most 255 shares are possible. Each share needs its own x from 1 to 255.',
  'one-share': 'at least two shares are needed.',
  'same-x': 'two of the shares have the same x. The x of a share is its last byte.',
  'different-lengths': 'the shares have different lengths.',
  'x-only': 'these shares contain only their x.',
};

const resultHints: Record<Cause, string> = {
  evaluateModulo: 'What is the value of each term? Do you use every coefficient, with the right power of x?',
  recoverModulo:
    'Does your sum have one term for each point, with the x of that point? Do you divide by multiplying with the inverse?',
  multiply:
    'What are your values for each of the eight bits of `b`? Do you add with XOR? Do you call `double` for a 0 bit too?',
  divide: 'Your result, multiplied by `b`, must give `a`. Do you try each byte from 0 to 255?',
  evaluate:
    'What is the value of each term, beginning with x⁰ = 1? Do you use `multiply`, also for the powers of x, and add with XOR?',
  combine:
    'Is your result one byte shorter than a share? At each position, does each share give a point, with its last byte as x? Do you interpolate at x = 0?',
  interpolate:
    'Does each point give a term, with its `y` and one fraction for each other point? Do you use the given x, with no special cases? Do you calculate only with `multiply`, `divide` and XOR?',
  inexact:
    'Whole numbers are exact up to 2⁵³, and bit operators use 32 bits. Do you take the remainder after each multiplication?',
  'out-of-range':
    'Does each path end with a `return`? Which intermediate result is the first that is negative, too large, a fraction or undefined?',
  'zero-factor': 'What does your code do if a factor is 0?',
  'other-field': 'Your result would be correct with the polynomial 0x11d. Which polynomial does the task use?',
  'constant-last': 'The first coefficient is not multiplied by x. In which order does your code read the coefficients?',
};

export const mistakes = {
  'argument-changed': (v: Call) => ({
    found: `${got(v)} Your code changed an array that it got as an argument.`,
    expected: 'the arguments stay unchanged, because the caller still uses them.',
    hint: 'Look for an assignment to an item, or for `sort`, `reverse`, `pop` or `splice`.',
  }),
  'wrong-type': (v: Call & { result: string }) => ({
    found: `${got(v)} Your code returned ${v.result}.`,
    expected: `${v.name === 'combine' ? 'a plain array' : 'an array of shares, each a plain array'} of whole numbers from 0 to 255.`,
    hint: resultHints['out-of-range'],
  }),
  'wrong-result': (v: WrongResult) => ({
    found: `${got(v)} Your code returned ${v.result}.`,
    expected: `${v.expected}${resultReasons(v)[v.name]}.`,
    hint: resultHints[v.cause],
    suspect: v.name,
  }),
  'no-error': (v: Call & { result: string; reason: ErrorReason; returnsError: boolean }) => ({
    found: `${got(v)} Your code ${v.returnsError ? 'returned an error, but did not throw it' : 'did not throw an error'}.`,
    expected: `\`${v.name}\` throws an error, because ${errorReasons[v.reason]}`,
    hint: 'Which of your checks should refuse these arguments? Does that check use `throw`?',
    suspect: v.name,
  }),
  'valid-refused': (v: Call & { error: string }) => ({
    found: `${got(v)} Your code threw the error "${v.error}".`,
    expected: '`split` returns shares, because these arguments are valid: 2 ≤ `threshold` ≤ `shares` ≤ 255.',
    hint: 'Which of your checks throws this error? Does it allow equal numbers?',
  }),
  'wrong-shape': (v: Call & Values<never, 'count' | 'length' | 'expectedCount' | 'expectedLength'>) => ({
    found: `${got(v)} Your code returned ${v.count === v.expectedCount ? `a share of length ${v.length}` : `a list of length ${v.count}`}.`,
    expected: `${v.expectedCount} shares of length ${v.expectedLength}. A share has one byte for each byte of the secret, and then its x.`,
    hint: 'Which values of x does your code use, and what does it put into each share?',
  }),
  'wrong-x': (v: Call & { x: number }) => ({
    found: `${got(v)} Your code returned ${v.x === 0 ? 'a share' : 'two shares'} with x = ${v.x}.`,
    expected: `each share has its own x from 1 to 255. ${v.x === 0 ? 'A share with x = 0 would contain the secret itself' : 'Two shares with the same x count only as one'}.`,
    hint: 'The x of a share is its last byte. Which line chooses it?',
    suspect: v.name,
  }),
  'shares-do-not-fit': (v: Results & Values<'used', 'threshold'>) => ({
    found: `${got(v)} Then the test combined your ${v.name === 'refresh' ? 'new ' : ''}shares that have the x values ${v.used}. They gave the secret ${v.result}.`,
    expected: `they give ${v.expected}, the ${v.name === 'refresh' ? 'secret of the old shares' : 'original secret'}. Any ${v.threshold} of your shares must recover it.`,
    hint: 'Does each polynomial have `threshold` coefficients, and the right first one? Do you evaluate it at the x of each share, and put this x last?',
    suspect: v.name,
  }),
  'x-changed': ({ before, after }: Values<'call' | 'before' | 'after'>) => ({
    found: `\`refresh\` got shares with the x values ${before}. It returned shares with the x values ${after}.`,
    expected: 'each new share has the same x as the old share that it replaces. A share is only valid at its own x.',
    hint: 'The last byte of a share is its x. Does your code keep it?',
    suspect: 'refresh',
  }),
  'not-repeatable': ({ name }: { name: string }) => ({
    found: `The test called \`${name}\` twice with the same arguments. Your code returned different shares.`,
    expected: 'the same shares, because all random numbers come from the argument `random`.',
    hint: 'Look for `Math.random`, or for a variable outside the function.',
  }),
  'wrong-random-use': ({
    name,
    position,
    threshold,
    length,
    bytes,
  }: RandomUse & Values<never, 'length' | 'bytes'>) => ({
    found: `The test called \`${name}\` twice for a secret of ${length} bytes, with \`threshold\` = ${threshold}. Only \`random[${position}]\` was different in the second call. ${bytes === 0 ? 'The shares stayed the same, so this random byte has no effect' : `This one random byte changed the shares for ${bytes} bytes of the secret`}.`,
    expected: `the shares change for exactly one byte of the secret. Each random byte must be used once, as a coefficient.${bytes > 1 ? ' If two bytes have the same coefficients, one share reveals their XOR: for "test", its first and fourth bytes are equal.' : ''}`,
    hint: 'Write down which items of `random` your code reads for each byte of the secret. Is an item missing, or used twice?',
    suspect: name,
  }),
  'random-not-uniform': ({ name, position, threshold, values }: RandomUse & { values: number }) => ({
    found: `The test called \`${name}\` 256 times with \`threshold\` = ${threshold}, and set \`random[${position}]\` to each value from 0 to 255. The first byte of one share took only ${values} different values.`,
    expected: 'that byte takes all 256 values. If a value is impossible, the shares reveal something about the secret.',
    hint: 'Do you use each random byte unchanged, even if it is 0 or equals another one?',
    suspect: name,
  }),
  'x-reveals-secret': ({ name, one, other }: Values<'name' | 'one' | 'other'>) => ({
    found: `The test called \`${name}\` twice, and changed only the secret. The first time, the shares had the x values ${one}. The second time, they had ${other}.`,
    expected: 'the same x values both times. Otherwise the x of a share reveals something about the secret.',
    hint: 'Which line chooses the x of a share? It must not use the secret.',
    suspect: name,
  }),
  'secret-excluded': ({ name, x, y, secret }: Values<'name', 'x' | 'y' | 'secret'>) => ({
    found: `The test gave \`${name}\` the secret byte ${secret} and \`threshold\` = 2, with each of the 256 possible random bytes. The share with x = ${x} never got the value ${y}.`,
    expected: `the share can get every value. Otherwise a person whose share has the value ${y} knows that the secret is not ${secret}.`,
    hint: 'Is your coefficient the random byte itself? It must not depend on the secret.',
    suspect: name,
  }),
  'pairs-missing': ({ name, x, pairs, secret }: Values<'name', 'pairs' | 'secret'> & { x: readonly number[] }) => ({
    found: `The test gave \`${name}\` the secret byte ${secret} and \`threshold\` = 3, with all 65536 pairs of random bytes. The shares with x = ${x.join(' and ')} took only ${pairs} different pairs of values.`,
    expected: 'all 65536 pairs appear. Otherwise two shares reveal something about the secret.',
    hint: 'Do you use each random byte unchanged, even if it is 0 or equals another one?',
  }),
  'too-few-are-enough': ({ name, used, threshold }: Values<'name', 'used' | 'threshold'>) => ({
    found: `The threshold is ${threshold}, but only ${used} of the shares from \`${name}\` were enough to recover the secret.`,
    expected: `fewer than ${threshold} shares reveal only the length of the secret.`,
  }),
} satisfies MistakeTexts;
