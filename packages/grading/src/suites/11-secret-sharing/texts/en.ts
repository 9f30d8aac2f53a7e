/** All texts of stage 11 in English. This file defines the ids of its milestones. */
import type { StageTexts } from '../../../texts/texts.ts';
import { mistakes } from './mistakes.en.ts';

export const en = {
  title: 'Secret sharing',
  milestones: {
    'prime-field': {
      title: 'The value of a polynomial at 0 is calculated from enough points',
      rule: 'Shamir 1979: k points determine a polynomial of degree at most k − 1',
      hints: [
        'Two points determine a line. Which line goes through (1, 7) and (2, 9), and what is its value at x = 0?',
        'Lagrange’s formula has one term for each point. The term is y at this point and 0 at all others. What do you multiply by, and what do you divide by?',
        'For each point, multiply its `y` by `0 - other.x` and by the inverse of `point.x - other.x`, for every other point. Add these terms. The inverse of b is b to the power of `prime - 2`, by repeated squaring. Take the remainder after each operation, and add the prime if it is negative.',
      ],
    },
    bytes: {
      title: 'Bytes are multiplied and divided as in AES',
      rule: 'FIPS 197 §4.2: GF(256), modulo x⁸ + x⁴ + x³ + x + 1',
      hints: [
        'The bits of a byte are the coefficients of a polynomial, and addition is XOR. Multiply 3 by 7 on paper. What happens to the ninth bit when you multiply 128 by 2?',
        'To multiply by 2, shift left by one bit. If the result has nine bits, XOR it with 0x11b. How do you build every other product from this step?',
        'Begin with the product 0. For each bit of `b` from the highest one, double the product, and then XOR it with `a` if the bit is 1. In `divide`, throw if `b` is 0, and otherwise try each byte.',
      ],
    },
    polynomials: {
      title: 'A polynomial over bytes can be calculated from its points',
      rule: 'Polynomials in GF(256), and Lagrange interpolation',
      hints: [
        'The formula uses +, −, × and ÷. Which operation of step 1 replaces each of them?',
        'In GF(256), addition and subtraction are both XOR. Look for a + or − that is left.',
        'In `evaluate`, XOR each coefficient times its power of x. In `interpolate`, begin each term with the `y` of its point. For every other point, multiply by `x ^ other.x`, and divide by `point.x ^ other.x`. XOR all terms.',
      ],
    },
    'split-and-combine': {
      title: 'Any shares recover the secret, if there are enough of them',
      rule: 'Shamir 1979; the last byte of a share is its x, as in HashiCorp Vault',
      hints: [
        'Each byte of the secret has its own polynomial. Which coefficient is the secret? And which x must no share have?',
        'The shares arrive in any order, and some are missing. Which byte of a share is its x?',
        'For each byte of the secret, the coefficients are that byte and `threshold - 1` random bytes. A share has their values at its x, from 1 upwards, and then x. `combine` interpolates each position at 0 from all shares, and leaves out the last byte.',
      ],
    },
    limits: {
      title: 'Invalid shares and thresholds are refused with an error',
      rule: '2 ≤ threshold ≤ shares ≤ 255, and each x occurs once',
      hints: [
        'How many shares are possible if each has its own byte as x, and 0 is not allowed?',
        'Two shares can have the same x and different bytes. By which number does Lagrange’s formula divide then?',
        'In `split`, throw if the secret is empty, `threshold < 2`, `threshold > shares` or `shares > 255`. In `combine`, throw for fewer than two shares. Then check every share: it needs at least two bytes, the length of the first share, and an x of its own.',
      ],
    },
    'perfect-secrecy': {
      title: 'In the tested splits, too few shares reveal only the secret’s length',
      rule: 'Shamir 1979: fewer than `threshold` shares fit every secret of the same length equally well',
      hints: [
        'Take threshold 2 and a single share. For each of the 256 possible secrets, how many lines go through this share? The number must be the same for all.',
        'Each coefficient after the constant must be able to take all 256 values, and none may depend on another. Can each of your coefficients be 0?',
        'For each byte of the secret, take `threshold - 1` new random bytes as its coefficients. Use each random byte once and unchanged, also if it is 0.',
      ],
    },
    refresh: {
      title: 'New shares recover the same secret, but not together with old shares',
      rule: 'Herzberg et al. 1995: add a random polynomial that is 0 at x = 0',
      hints: [
        'The sum of two polynomials is a polynomial too. What is its value at x = 0 if one of the two polynomials is 0 there?',
        'A random polynomial that is 0 at x = 0 changes the shares, but not the secret. To add it, add its value at the x of each share.',
        'For each byte of the secret, build a polynomial from 0 and `threshold - 1` new random bytes. XOR its value at the share’s x with that byte of the share. Use the same polynomials for all shares, and keep each x.',
      ],
    },
    slip39: {
      title: 'Shares in the layout of SLIP-39 are recovered',
      rule: 'SLIP-39 calls `interpolate` with points at x = 0 to 15, and asks for x = 254 and 255',
      hints: [
        'This milestone uses only your `interpolate`. SLIP-39 numbers its shares from 0. Which x do your own shares never have?',
        '`interpolate` gets up to 16 points with x = 0 to 15, and returns the values at x = 254 and 255.',
        'Use Lagrange’s formula with the given `x` and all given points. Make no special case for x = 0, neither in a point nor in the argument.',
      ],
    },
  },
  mistakes,
} satisfies StageTexts;
