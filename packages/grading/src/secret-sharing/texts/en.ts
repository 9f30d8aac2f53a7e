/** All texts of stage 11 in English. This file defines the ids of its milestones. */
import type { StageTexts } from '../../texts/texts.ts';
import { mistakes } from './mistakes.en.ts';

export const en = {
  title: 'Secret sharing',
  milestones: {
    'prime-field': {
      title: 'The value of a polynomial at 0 is calculated from enough points',
      rule: 'Shamir 1979: k points determine a polynomial of degree k − 1',
      hints: [
        'Two points determine a line. Which line goes through (1, 7) and (2, 9), and what is its value at x = 0?',
        'Lagrange’s formula has one term for each point. The term is y at this point and 0 at all others. What do you multiply by, and what do you divide by?',
        'To divide by b modulo a prime, multiply by the number that gives 1 when multiplied by b. If `%` returns a negative number, add the prime.',
      ],
    },
    bytes: {
      title: 'Bytes are multiplied and divided as in AES',
      rule: 'FIPS 197 §4.2: GF(256), modulo x⁸ + x⁴ + x³ + x + 1',
      hints: [
        'The bits of a byte are the coefficients of a polynomial, and addition is XOR. Multiply 3 by 7 on paper. What happens to the ninth bit when you multiply 128 by 2?',
        'To multiply by 2, shift left by one bit. If the result has nine bits, XOR it with 0x11b. How do you build every other product from this step?',
        'For each bit of `b` from the highest one, double the product, and XOR it with `a` if the bit is 1. In `divide`, refuse 0, then try each byte.',
      ],
    },
    polynomials: {
      title: 'A polynomial over bytes can be calculated from its points',
      rule: 'Lagrange interpolation',
      hints: [
        'The formula uses +, −, × and ÷. Which operation of step 1 replaces each of them?',
        'In GF(256), addition and subtraction are both XOR. Look for a + or − that is left.',
        'Begin each term with the `y` of its point. For every other point, multiply by `x ^ other.x`, and divide by `point.x ^ other.x`. XOR all terms.',
      ],
    },
    'split-and-combine': {
      title: 'Any shares recover the secret, if there are enough of them',
      rule: 'Shamir 1979; the last byte of a share is its x, as in HashiCorp Vault',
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
      rule: 'Shamir 1979: with fewer than `threshold` shares, every secret is equally likely',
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
        'Each new share belongs to the same person as the old one. Which x does it have?',
        'Compare the polynomial that you add with the one in `split`: the same number of random coefficients, and new ones for each byte. Only the constant differs.',
      ],
    },
    slip39: {
      title: 'Shares in the layout of SLIP-39 are recovered',
      rule: 'SLIP-39 calls `interpolate` with points at x = 0 to 15, and asks for x = 254 and 255',
      hints: [
        'This milestone uses only your `interpolate`. SLIP-39 numbers its shares from 0. Which x do your own shares never have?',
        '`interpolate` gets up to 16 points with x = 0 to 15, and returns the values at x = 254 and 255.',
        'Choose any polynomial, calculate its values at 0, 1 and 2 with `evaluate`, and compare `interpolate` with `evaluate` at 255.',
      ],
    },
  },
  mistakes,
} satisfies StageTexts;
