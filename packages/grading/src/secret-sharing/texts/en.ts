/**
 * All texts of stage 11 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */
import type { StageTexts } from '../../texts/texts.ts';
import type {
  ErrorReason,
  LimitReason,
  PairsMissing,
  RandomUse,
  ResultType,
  SharesDoNotFit,
  WrongResult,
} from './values.ts';

const types: Record<ResultType, string> = {
  number: 'a whole number that is not negative and less than the prime.',
  byte: 'a byte, which is a whole number from 0 to 255.',
  bytes: 'a plain array of bytes, which are whole numbers from 0 to 255.',
  shares: 'an array of shares. Each share is a plain array of bytes, which are whole numbers from 0 to 255.',
};

const errorReasons: Record<ErrorReason, string> = {
  'divisor-zero': 'nothing can be divided by 0.',
  'empty-secret': 'there is no secret to split.',
  'threshold-below-2': 'with a threshold below 2, a single share gives the secret.',
  'threshold-above-shares': 'there are fewer shares than the threshold, so the secret could never be recovered.',
  'too-many-shares': 'a byte has only 255 values besides 0, and each share needs its own x.',
  'one-share': 'at least two shares are needed.',
  'same-x': 'two of the shares have the same x, so they are copies of one share or belong to different secrets.',
  'different-lengths': 'shares of one secret have the same length.',
  'x-only': 'these shares have an x and no bytes of a secret.',
};

const limitReasons: Record<LimitReason, string> = {
  'most-shares': 'shares, because 255 of them are possible: x = 1 to 255.',
  'all-needed': 'shares, because the threshold can be as large as the number of shares.',
};

const resultHints: Record<WrongResult['cause'], string> = {
  terms:
    'Print each term. Does every coefficient get one, with the right power of x? Do you take the remainder of the sum?',
  recover:
    'The secret is a sum with one product for each point. Does each product use the x of all other points? Do you divide by multiplying with the inverse? Do you take the remainder of the sum?',
  product:
    'If you shift bits: do you add with XOR, and reduce a ninth bit with 0x11b? If you use logarithms: the powers repeat after 255 steps.',
  quotient: 'Your result multiplied by `b` must give `a`. Which of the two do you invert? What if `a` is 0?',
  'byte-terms': 'Print each term. Do the powers start at x⁰ = 1? Do you multiply with `multiply`, and add with XOR?',
  combine:
    'Print the points that you interpolate for each byte. Is there one for every share, with the x from its last byte? Do you return every result unchanged?',
  lagrange:
    'Does the sum have one product for each point, with one fraction for every other point? Do you use the given x unchanged, and XOR for + and −? No point and no x needs a special case.',
  inexact:
    'Numbers are exact up to 2⁵³, and bit operators use 32 bits. Do you take the remainder after each multiplication?',
  'zero-factor': '0 is not a power of any number, so it has no logarithm. Which two cases do you handle first?',
  'other-field':
    'This product is correct for the polynomial 0x11d, which QR codes use. Which polynomial do AES and Vault use?',
  'constant-last': 'The first coefficient is the constant: [7, 3, 1] is 7 + 3x + x².',
};

export const en = {
  title: 'Secret sharing',
  milestones: {
    'prime-field': {
      title: 'The value of a polynomial at 0 is calculated from enough points',
      rule: 'Shamir 1979: k points determine a polynomial of degree k − 1',
      hints: [
        'Two points determine a line. Which line goes through (1, 7) and (2, 9), and what is its value at x = 0?',
        'Lagrange’s formula has one term for each point. The term is y at this point and 0 at all others. What do you multiply by, and what do you divide by?',
        'To divide by b modulo a prime, multiply by the number that gives 1 when multiplied by b. And what does `%` return for a negative number?',
      ],
    },
    bytes: {
      title: 'Bytes are multiplied and divided as in AES',
      rule: 'FIPS 197 §4.2: GF(256), modulo x⁸ + x⁴ + x³ + x + 1',
      hints: [
        'The bits of a byte are the coefficients of a polynomial, and addition is XOR. Multiply 3 by 7 on paper. What happens to the ninth bit when you multiply 128 by 2?',
        'To multiply by 2, shift left by one bit. If the result has nine bits, XOR it with 0x11b. How do you build every other product from this step?',
        'Every byte except 0 is a power of 3, and the powers repeat after 255 steps. What follows for the sum and the difference of two exponents? And which exponent does 0 have?',
      ],
    },
    polynomials: {
      title: 'A polynomial over bytes can be calculated from its points',
      rule: 'Lagrange interpolation',
      hints: [
        'The formula is the one that you wrote for primes. Which operation replaces each +, −, × and ÷?',
        'In GF(256), addition and subtraction are both XOR. Look for a + or − that is left.',
        '`recoverModulo` gives the value at 0. At which places in the formula did you use this 0? What belongs there for any other x?',
      ],
    },
    'split-and-combine': {
      title: 'Any shares recover the secret, if there are enough of them',
      rule: 'Shamir 1979; layout of HashiCorp Vault: x is the last byte of a share',
      hints: [
        'Each byte of the secret has its own polynomial. Which coefficient is the secret? And which x must no share have?',
        'The shares arrive in any order, and some are missing. Which byte of a share is its x?',
        'Count the coefficients of your polynomial: `threshold` points determine `threshold` coefficients. Then count the shares that `combine` uses.',
      ],
    },
    limits: {
      title: 'Invalid shares and thresholds are refused with an error',
      rule: '2 ≤ threshold ≤ shares ≤ 255, and each x occurs once',
      hints: [
        'How many shares are possible if each has its own byte as x, and 0 is not allowed?',
        'Two shares can have the same x and different bytes. By which number does Lagrange’s formula divide then?',
        'Check every share, not only the first two. One share can be shorter than the first one, and another share can be longer.',
      ],
    },
    'perfect-secrecy': {
      title: 'With one share too few, nothing about the secret is revealed',
      rule: 'Shamir 1979: with k − 1 points, every secret is equally likely',
      hints: [
        'Take threshold 2 and a single share. For each of the 256 possible secrets, how many lines go through this share? The number must be the same for all.',
        'Each coefficient after the constant must be able to take all 256 values, and none may depend on another. Can each of your coefficients be 0?',
        'Write down which random bytes belong to the first byte of the secret and which to the second. Does a random byte occur in both lists, or in none?',
      ],
    },
    refresh: {
      title: 'New shares recover the same secret, but not together with old shares',
      rule: 'Herzberg et al. 1995: add a random polynomial that is 0 at x = 0',
      hints: [
        'The sum of two polynomials is a polynomial too. What is its value at x = 0 if one of the two polynomials is 0 there?',
        'Each new share belongs to the same person as the old one. Which x does it have?',
        'Compare the polynomial that you add with the one in `split`: the same number of random coefficients, and new ones for each byte. Only the constant differs.',
      ],
    },
    slip39: {
      title: 'Shares in the layout of SLIP-39 are recovered',
      rule: 'SLIP-0039: the secret is the value at x = 255, and the value at x = 254 confirms it',
      hints: [
        'This milestone uses only your `interpolate`. SLIP-39 numbers its shares from 0. Which x do your own shares never have?',
        '`interpolate` gets up to 16 points with x = 0 to 15, and returns the values at x = 254 and 255.',
        'Choose any polynomial, calculate its values at 0, 1 and 2 with `evaluate`, and compare `interpolate` with `evaluate` at 255.',
      ],
    },
  },
  mistakes: {
    'argument-changed': ({ call }: { call: string }) => ({
      found: `${call} changed its arguments.`,
      expected: 'unchanged arguments, because the caller still uses them.',
      hint: 'Which line changes an argument? Look for an assignment, or for `sort`, `reverse`, `pop` or `splice`.',
    }),
    'wrong-type': ({ call, result, type }: { call: string; result: string; type: ResultType }) => ({
      found: `${call} returned ${result}.`,
      expected: types[type],
      hint: 'Print your intermediate results. Which is the first one that is negative, too large, a fraction or undefined?',
    }),
    'wrong-result': ({ call, result, expected, cause }: WrongResult) => ({
      found: `${call} returned ${result}.`,
      expected: `${expected}.`,
      hint: resultHints[cause],
    }),
    'no-error': ({ call, result, reason }: { call: string; result: string; reason: ErrorReason }) => ({
      found: `${call} returned ${result}.`,
      expected: `a thrown error, because ${errorReasons[reason]}`,
      hint: 'Which of your checks should refuse these arguments? Does it notice this case, and does it use `throw`?',
    }),
    'valid-refused': ({ call, error, reason }: { call: string; error: string; reason: LimitReason }) => ({
      found: `${call} threw "${error}".`,
      expected: limitReasons[reason],
      hint: 'Which of your checks decides about these arguments? Compare it with the rule in the task.',
    }),
    'share-count': ({ call, count, expected }: { call: string; count: number; expected: number }) => ({
      found: `${call} returned ${count} shares.`,
      expected: `${expected} shares.`,
      hint: 'Which values of x does your loop go through, and what does it put into each share?',
    }),
    'share-length': ({ call, length, expected }: { call: string; length: number; expected: number }) => ({
      found: `${call} returned a share of ${length} bytes.`,
      expected: `${expected} bytes: one for each byte of the secret, then x.`,
      hint: 'Which values of x does your loop go through, and what does it put into each share?',
    }),
    'x-zero': ({ call }: { call: string }) => ({
      found: `${call} returned a share with x = 0.`,
      expected: 'x is from 1 to 255, because the value of the polynomial at 0 is the secret.',
    }),
    'x-twice': ({ call, x }: { call: string; x: number }) => ({
      found: `${call} returned two shares with x = ${x}.`,
      expected: 'each share has its own x. Otherwise two people have the same share.',
      hint: 'Which values of x does your loop go through, and what does it put into each share?',
    }),
    'shares-do-not-fit': ({ call, used, result, expected, threshold }: SharesDoNotFit) => ({
      found: `Your shares with x = ${used.join(', ')} give the wrong secret ${result}. They come from ${call}.`,
      expected: `${expected}, because any ${threshold} of the shares recover the secret.`,
      hint: 'Does your polynomial have `threshold` coefficients and the right constant? Do you evaluate it for every share, at the x of that share?',
    }),
    'x-changed': ({ call, before, after }: { call: string; before: string; after: string }) => ({
      found: `${call} got shares with x = ${before} and returned shares with x = ${after}.`,
      expected: 'each share keeps its x, because it belongs to the same person as before.',
      hint: 'The last byte of a share is its x. Does your code keep it?',
    }),
    'not-repeatable': ({ name }: { name: string }) => ({
      found: `${name} returned two different results for the same arguments.`,
      expected: 'the same result, because all random numbers come from the argument `random`.',
      hint: 'Look for `Math.random`, or for a variable outside the function.',
    }),
    'random-unused': ({ name, position, threshold }: RandomUse) => ({
      found: `${name} does not use random[${position}] when the threshold is ${threshold}.`,
      expected: 'each random byte is a coefficient of a polynomial.',
      hint: 'Write down which positions of `random` each byte of the secret uses. Is one missing, or used twice?',
    }),
    'random-reused': ({ name, position, threshold, bytes }: RandomUse & { bytes: number }) => ({
      found: `${name} uses random[${position}] for ${bytes} bytes of the secret when the threshold is ${threshold}.`,
      expected: 'each random byte is used once, so that the polynomials are independent.',
      hint: 'Write down which positions of `random` each byte of the secret uses. Is one missing, or used twice?',
    }),
    'random-not-uniform': ({ name, position, threshold, values }: RandomUse & { values: number }) => ({
      found: `The test called ${name} with each of the 256 values of random[${position}] (threshold ${threshold}). Some values gave the same share byte: only ${values} different bytes appeared.`,
      expected: 'a different byte for each of the 256 values. Otherwise, a share reveals something about the secret.',
      hint: 'Do you use each random byte unchanged, even if it is 0 or equals another one?',
    }),
    'x-reveals-secret': ({ name, one, other }: { name: string; one: string; other: string }) => ({
      found: `For one secret, ${name} returns shares with x = ${one}, and for another secret, shares with x = ${other}.`,
      expected: 'the same x for every secret, because the x of a share is public.',
      hint: 'Which line chooses the x of a share? It must not use the secret.',
    }),
    'secret-excluded': ({ name, x, y, secret }: { name: string; x: number; y: number; secret: number }) => ({
      found: `${name} never gives the share [${y}, ${x}] for the secret [${secret}] when the threshold is 2. So the owner of this share knows that the secret is not ${secret}.`,
      expected: 'a share is possible with every secret, because the random coefficient can be any byte from 0 to 255.',
      hint: 'Do you use each random byte unchanged, even if it is 0 or equals another one?',
    }),
    'pairs-missing': ({ name, x, pairs, secret }: PairsMissing) => ({
      found: `When the threshold is 3 and the secret ${secret}, the shares with x = ${x.join(' and ')} that ${name} returns have only ${pairs} of 65536 possible pairs of values. So two people can exclude some secrets.`,
      expected: 'all pairs are possible, because each of the two random coefficients can be any byte from 0 to 255.',
      hint: 'Do you use each random byte unchanged, even if it is 0 or equals another one?',
    }),
    'too-few-are-enough': ({ name, used, threshold }: { name: string; used: number; threshold: number }) => ({
      found: `${used} of the shares that ${name} returns recover the secret.`,
      expected: `these shares reveal nothing about the secret, because the threshold is ${threshold}.`,
    }),
  },
} satisfies StageTexts;
