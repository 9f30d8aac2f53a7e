/** The mistakes of stage 10, in English. */

import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import { both, type Call, type Fields, type PositionCause, type Results, type WrongStep } from './values.ts';

const positionHints: Record<PositionCause, string> = {
  unknown:
    'What are the difference of the positions, its length, and the position that you return? Compare them with the worked case of step 2.',
  opposite:
    'Your move has the right length, but the opposite direction. Compare the signs of your difference and your move with the worked case of step 2.',
  'not-a-unit': 'The force is the length of the move. What is the length of your direction vector?',
};

const otherAxes = (...members: Fields[]): string =>
  members.some(({ position }) => position.split(',').length < 8) ? ' All other axes are 0.' : '';

const called = ({ name, amount, coordinates: [own, other] }: Call): string =>
  name === 'distance'
    ? `The test called \`distance\` for members at the positions ${own.position} and ${other.position}.${otherAxes(own, other)}`
    : `\`own\` is at position ${own.position}, and \`other\` is at ${other.position}.${otherAxes(own, other)} The test called \`${name}\` with a ${name === 'applyForce' ? 'force' : 'time'} of ${amount}.`;

const measured = ({ coordinates: [own, other], estimate, time }: WrongStep): string =>
  `Member n1 has the error ${own.error} and pings n2, which has the error ${other.error}. The estimate is ${estimate}, and the time is ${time}.`;

export const mistakes = {
  'argument-changed': (v: Call) => ({
    found: `${called(v)} Your code changed a coordinate that it got as an argument.`,
    expected: 'the arguments stay unchanged, because the caller still uses them.',
    hint: 'Which line changes a coordinate that you received, or its `vector`? An assignment makes no copy, and `{ ...own }` still shares the `vector` with `own`.',
    suspect: v.name,
  }),
  'not-a-coordinate': (v: Call & Values<'field' | 'value'>) => ({
    found: `${called(v)} The errors of the two members were ${both(v, 'error').join(' and ')}. In the new coordinate, \`${v.field}\` is ${v.value}.`,
    expected: 'the new coordinate has eight dimensions, and all of its numbers are finite.',
    hint: /NaN|Infinity/.test(v.value)
      ? 'Which is the first number in your calculation that is not finite? Dividing by 0 gives NaN or Infinity. Calculating with a whole array, or with a missing item, gives NaN.'
      : 'Does your function return a coordinate, with all fields of the old one?',
    suspect: v.name,
  }),
  'wrong-distance': (v: Call & Results & Values<'gap'> & { isNegative: boolean }) => ({
    found: `${called(v)} The heights are ${both(v, 'height').join(' and ')}. The adjustments are ${both(v, 'adjustment').join(' and ')}. Your code returned ${v.result}.`,
    expected: `${v.expected}. The positions are ${v.gap} apart in a straight line. Add both heights${v.isNegative ? '. Leave out the adjustments, because the sum with them would not be above 0' : ' and both adjustments to this'}.`,
    hint: `Is your straight line as in the report? Does the total have both heights and both adjustments? What does your code return if the total is ${v.isNegative ? '0 or negative' : 'above 0'}?`,
    hintsOf: 'distance',
  }),
  'wrong-position': (v: Call & Results & { cause: PositionCause }) => ({
    found: `${called(v)} Your code returned the position ${v.result}.`,
    expected: `${v.expected}, because this force moves \`own\` ${v.amount.replace('-', '')} straight ${v.amount.startsWith('-') ? 'towards' : 'away from'} \`other\`.`,
    hint: positionHints[v.cause],
  }),
  'other-field-changed': (v: Call) => ({
    found: `${called(v)} The result has a different \`error\` or \`adjustment\` than \`own\`.`,
    expected: 'a force changes only the position and the height.',
    hint: 'Which fields does the result take over from `own`?',
  }),
  'not-repeatable': ({ name = 'onRoundTrip' }: { name?: string }) => ({
    found: `The test made the same calls of \`${name}\` again, with equal arguments and the same results of \`choose\`. Your code gave a different coordinate the second time.`,
    expected:
      'the same coordinate both times. Your code may remember data only in `state`, and get random numbers only from `choose`.',
    hint: 'Look for `Math.random`, or for a variable outside your functions.',
    suspect: name,
  }),
  'not-pushed-apart': ({ force, moved }: Values<'force' | 'moved'>) => ({
    found: `\`own\` and \`other\` are at the same position. The test called \`applyForce\` to move \`own\` by ${force}. Your code moved it by ${moved}.`,
    expected: `\`own\` moves by ${force} in a random direction. Otherwise members that start at the same position never separate.`,
    hint: 'If the positions are equal, exactly one number must change, by `force`.',
  }),
  'too-few-directions': ({ pushes, axes }: Values<never, 'pushes' | 'axes'>) => ({
    found: `\`own\` and \`other\` are at the same position. The test called \`applyForce\` ${pushes} times. Your random moves used only ${axes} of the 8 axes.`,
    expected: 'the random moves use all 8 axes. Otherwise the members never spread over all dimensions of the map.',
    hint: 'Does `choose` get every index of the vector, and does the chosen axis move?',
  }),
  'wrong-height': (v: Call & Results & Values<'gap' | 'formula'>) => ({
    found: `\`own\` and \`other\` are ${v.gap} apart. Their heights are ${both(v, 'height').join(' and ')}. The test called \`applyForce\` with a force of ${v.amount}. Your code returned the height ${v.result}.`,
    expected: v.formula.endsWith(`= ${v.expected}`)
      ? `${v.expected}. The formula of the task gives ${v.formula}.`
      : `${v.expected}. ${v.formula ? `A height is never below \`minHeight\` (0.01 ms). The formula alone gives too little: ${v.formula}` : 'At equal positions, the height stays'}.`,
    hint: v.formula
      ? 'Which numbers go into your formula for the height? Do you return its result, at least `minHeight`?'
      : 'Which line changes the height?',
  }),
  'wrong-move': (v: WrongStep & Values<'own' | 'force'>) => ({
    found: `${measured(v)} n2 is at ${v.coordinates[1].position}. \`onRoundTrip\` moved n1 from ${v.own} to ${v.result}.`,
    expected:
      v.force === '0 ms'
        ? `n1 stays at ${v.expected}.`
        : `n1 moves ${v.force.startsWith('-') ? 'towards' : 'away from'} n2, to ${v.expected}.`,
    hint:
      v.result === v.own
        ? 'Does `onRoundTrip` reach `applyForce`, with a force other than 0? Do you store the result in `state.own`?'
        : 'This is the first ping. Are your `time` and `estimate` as in the report? If so, what are the weight and the arguments of `applyForce`? Compare them with the cases of step 4.',
    suspect: 'onRoundTrip',
  }),
  'wrong-error': (v: WrongStep & Values<'unlimited'>) => ({
    found: `${measured(v)} After \`onRoundTrip\`, the error of n1 is ${v.result}.`,
    expected: `the error is ${v.expected}. The weight is ${v.weight}. With this weight, the formula for the new error gives ${v.unlimited}${v.unlimited === v.expected ? '' : ', but the error is limited to `maxError`'}.`,
    hint: 'What are the relative error, the weight, and `state.own.error` at the end of `onRoundTrip`? Compare them with items 2 and 3 of step 4, which use the same `estimate` and `time` as the force.',
    suspect: 'onRoundTrip',
    hintsOf: 'confidence',
  }),
  'invalid-stored': ({ field, value }: Values<'field' | 'value'>) => ({
    found: `The test called \`onRoundTrip\` with an invalid measurement: \`${field}\` was ${value}. Your code changed \`state\`.`,
    expected: `\`onRoundTrip\` ignores the measurement and leaves \`state\` unchanged. ${field === 'seconds' ? 'A time must be from 0 to 10 seconds' : 'A coordinate must have 8 dimensions, and only finite numbers'}. An invalid value can spread to other members.`,
    hint: `Does your code check \`${field}\`, and what is the result for this value? Does \`onRoundTrip\` then return before its first change of \`state\`?`,
    suspect: 'onRoundTrip',
  }),
  'valid-ignored': ({ time }: Values<'time'>) => ({
    found: `A round trip of ${time} did not change the coordinate.`,
    expected: 'a move, because every time from 0 to 10 s is possible.',
    hint: 'What is the result of each of your checks for this time? Both 0 and 10 are valid.',
  }),
  'wrong-median': ({ name, times, result, expected }: Results & Values<'name' | 'times'>) => ({
    found: `${times.includes(',') ? `The latest pings to member ${name} took ${times}, in this order` : `The first ping to member ${name} took ${times}`}. The move that \`onRoundTrip\` then made matches a time of ${result}.`,
    expected: `\`onRoundTrip\` uses ${expected}${times.includes(',') ? `. A member must ignore one unusual ping, but follow a route that has changed${times.split(',').length > 3 ? '. The task keeps three times, but your code uses more, so the test compares five' : ''}` : `, the only time of ${name}. Times of other members do not count`}.`,
    hint: `Is \`state.latencies.${name}\` as in the report, the oldest first? Which time does your force use? Does your choice fit all of the cases A to C of step 6?`,
    suspect: 'onRoundTrip',
  }),
  'too-many-times': ({ name, count }: { name: string; count: number }) => ({
    found: `\`state.latencies\` has ${count} times for ${name}.`,
    expected: 'only the last three times.',
    hint: 'Which line removes the oldest time from the stored list?',
  }),
  'wrong-adjustment': ({ count, sum, result, expected, padded }: Results & Values<'sum' | 'padded', 'count'>) => ({
    found: `Each ping gives one sample: the \`time\` of step 6, minus the new distance without adjustments. ${count === 1 ? 'The first ping gave the sample' : `The samples of the last ${count} pings add up to`} ${sum}. \`onRoundTrip\` then set \`adjustment\` to ${result}.`,
    expected: `${expected}, which is half of ${count === 1 ? 'this sample' : 'the mean of these samples'}.${padded ? ` ${padded} is also correct, if you take the mean of 20 samples and count the missing ones as 0.` : ''}`,
    hint: 'Which values are in `state.adjustmentSamples`? If their sum differs from the report, check items 1 and 2 of step 7. Otherwise, check item 3.',
    suspect: 'onRoundTrip',
  }),
  'wrong-map': ({ rounds, error, largest }: Values<never, 'rounds' | 'error' | 'largest'>) => ({
    found: `Members in 20 cloud regions each sent ${rounds} pings. Then the test compared your estimates with the real round-trip times. Half of the estimates were wrong by ${error}% or more.`,
    expected: `half of the estimates are wrong by at most ${largest}%.`,
    hint: 'What is the force in `onRoundTrip`? Are the moves too small or too large?',
    suspect: 'onRoundTrip',
  }),
} satisfies MistakeTexts;
