/** All texts of stage 10 in English. This file defines the ids of its milestones and mistakes. */
import type { Values } from '../../raft/texts/values.ts';
import type { StageTexts } from '../../texts/texts.ts';
import { both, type Call, type Fields, type PositionCause, type Results, type WrongStep } from './values.ts';

const positionHints: Record<PositionCause, string> = {
  unknown: 'Print the difference of the positions and its length. Do you use all eight axes?',
  opposite: 'Your move has the right length, but the opposite direction. Which position do you subtract from which?',
  'not-a-unit': 'The force is the length of the move. What is the length of your direction vector?',
};

const otherAxes = (...members: Fields[]): string =>
  members.some(({ position }) => position.split(',').length < 8) ? ' All other axes are 0.' : '';

const called = ({ name, amount, coordinates: [own, other] }: Call): string =>
  name === 'distance'
    ? `The test called \`distance\` for members at the positions ${own.position} and ${other.position}.${otherAxes(own, other)}`
    : `\`own\` is at position ${own.position}, and \`other\` is at ${other.position}.${otherAxes(own, other)} The test called \`${name}\` with a ${name === 'applyForce' ? 'force' : 'time'} of ${amount}.`;

const measured = ({ coordinates: [own, other], estimate, time }: WrongStep): string =>
  `Member n1 has the error ${own.error} and pings n2, which has the error ${other.error}. The estimate is ${estimate}, and the filtered time of the ping is ${time}.`;

export const en = {
  title: 'Network coordinates',
  milestones: {
    distance: {
      title: 'Two coordinates give an estimated round-trip time',
      rule: 'Vivaldi, height vectors: the distance of the positions plus both heights',
      hints: [
        'On a flat map, the distance between two points is the root of the sum of two squares. What changes with eight dimensions?',
        'Which parts of the round trip do the heights describe, and how often does a message use each of these parts?',
        'The adjustments come last, and they can be negative. What do you return if the sum is not above 0?',
      ],
    },
    spring: {
      title: 'A spring pushes or pulls a coordinate along the line to the other coordinate',
      rule: 'Vivaldi: a positive force pushes `own` away from `other`',
      hints: [
        'You are at 30 and the other member is at 0. A force of 10 pushes you. Where are you then?',
        'The direction is the difference of the positions, divided by its length. It always has the length 1.',
        'Return a new coordinate. For this milestone, only the position changes. A later milestone also changes the height.',
      ],
    },
    'random-direction': {
      title: 'Two members at the same position are pushed apart in a random direction',
      rule: 'Vivaldi: all members begin at the same position, so the direction must be random',
      hints: [
        'The first two members are both at the origin. What does your code divide by?',
        '`choose` returns one of the items of an array. Which directions can a vector with eight numbers have?',
        'If the direction is always the same, all members stay on one line. Over many pushes, your code must use every axis.',
      ],
    },
    height: {
      title: 'A force also changes the height',
      rule: 'Vivaldi, height vectors: the height is the delay of a member’s own link',
      hints: [
        'A member at home has a slow access link. All its round trips are longer by the same time. Which number of its coordinate should grow?',
        'A push changes both the position and the height. Compare your code for the height with the formula in the task.',
        'An access link always takes some time. Which minimum height does `@weekend/gossip` define?',
      ],
    },
    confidence: {
      title: 'A member with a large error moves more than a member with a small one',
      rule: 'Vivaldi, Figure 3: the size of a move depends on both errors',
      hints: [
        'Compare the estimate with the measured time. Must the two members move apart, or closer together? How large is the force, and which sign does it have?',
        'The weight is your error divided by the sum of both errors. What is the weight if a new member measures an old one, and if an old member measures a new one?',
        'Also update your own error: compare the estimate with the measured time, as a fraction of that time. The measurement counts more if the error of the other member is small.',
      ],
    },
    'invalid-data': {
      title: 'Impossible measurements change nothing',
      rule: 'A member checks what it receives before it uses it',
      hints: [
        'What happens to your position if one number of the other coordinate is NaN? And what do you send to the next member then?',
        'List what your code must check: the round-trip time, the number of dimensions of the vector, and each number of the coordinate.',
        'A time of 0 is valid, because clocks count whole milliseconds. By which number does your code divide?',
      ],
    },
    'latency-filter': {
      title: 'The median of the last pings filters out a single slow ping',
      rule: 'Serf: the median of the last three times of each member',
      hints: [
        'The last times are 50, 50 and 2,000 ms. What is their mean, and what is their median?',
        'Every other member has its own path. Where in `state` do the times of one member belong?',
        'To find the median you sort the times. In which order must you store them, so that the oldest one is removed first?',
      ],
    },
    adjustment: {
      title: 'An adjustment corrects errors that positions cannot explain',
      rule: 'Serf: the adjustment is half of the mean of the last 20 samples',
      hints: [
        'Some paths make a detour, which no position can explain. What is the difference between the measured time and the distance of the coordinates?',
        'Both members add their adjustment to the distance. Which part of the difference belongs to each of them?',
        'Compare the measured time with the distance without adjustments. Otherwise the adjustment also corrects itself.',
      ],
    },
    'cloud-regions': {
      title: 'The estimates between 20 cloud regions become accurate',
      rule: 'Vivaldi: the estimates fit the measured times',
      hints: [
        'Each step was already tested alone. Which step changes something that a later step needs?',
        'If the steps are too large, the position jumps past the correct one again and again. Which two numbers in the task keep the steps small?',
        'Print the error of one member after each round. Does the error fall, stay the same, or jump up and down?',
      ],
    },
  },
  mistakes: {
    'argument-changed': (v: Call) => ({
      found: `${called(v)} Your code changed a coordinate that it got as an argument.`,
      expected: 'the arguments stay unchanged, because the caller still uses them.',
      hint: 'Which line assigns to an argument or to its `vector`? Copy it first.',
      suspect: v.name,
    }),
    'not-a-coordinate': (v: Call & Values<'field' | 'value'>) => ({
      found: `${called(v)} The errors of the two members were ${both(v, 'error').join(' and ')}. In the new coordinate, \`${v.field}\` is ${v.value}.`,
      expected: 'the new coordinate has eight dimensions, and all of its numbers are finite.',
      hint: 'Dividing by 0 gives NaN or Infinity. Which of your divisors is 0 for these values?',
      suspect: v.name,
    }),
    'wrong-distance': (v: Call & Results & Values<'gap'> & { isNegative: boolean }) => ({
      found: `${called(v)} The heights are ${both(v, 'height').join(' and ')}. The adjustments are ${both(v, 'adjustment').join(' and ')}. Your code returned ${v.result}.`,
      expected: `${v.expected}. The positions are ${v.gap} apart in a straight line. Add both heights${v.isNegative ? '. Leave out the adjustments, because the sum with them would not be above 0' : ' and both adjustments to this'}.`,
      hint: v.isNegative
        ? 'What does your code return if the sum is 0 or negative?'
        : 'Print the three parts: the straight line, the heights and the adjustments. Which one differs?',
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
      hint: 'What does your code do if the positions are equal? Build a direction of length 1 with `choose`.',
    }),
    'too-few-directions': ({ pushes, axes }: Values<never, 'pushes' | 'axes'>) => ({
      found: `\`own\` and \`other\` are at the same position. The test called \`applyForce\` ${pushes} times. Your random moves used only ${axes} of the 8 axes.`,
      expected: 'the random moves use all 8 axes. Otherwise the members never spread over all dimensions of the map.',
      hint: 'Which options do you pass to `choose`? Can the result lead to each of the axes?',
    }),
    'wrong-height': (v: Call & Results & Values<'gap' | 'formula'>) => ({
      found: `\`own\` and \`other\` are ${v.gap} apart. Their heights are ${both(v, 'height').join(' and ')}. The test called \`applyForce\` with a force of ${v.amount}. Your code returned the height ${v.result}.`,
      expected: v.formula.endsWith(`= ${v.expected}`)
        ? `${v.expected}. The formula of the task gives ${v.formula}.`
        : `${v.expected}. A height is never below \`minHeight\` (0.01 ms).${v.formula && ` The formula alone gives too little: ${v.formula}.`}`,
      hint: 'Compare your code with the formula for the height. Do you apply `minHeight` afterwards?',
    }),
    'wrong-move': (v: WrongStep & Values<'own' | 'force'>) => ({
      found: `${measured(v)} n2 is at ${v.coordinates[1].position}. \`onRoundTrip\` moved n1 from ${v.own} to ${v.result}.`,
      expected: `n1 moves to ${v.expected}. The weight is ${v.weight}. So the force is 0.25 × weight × (${v.time} − ${v.estimate}) = ${v.force}.`,
      hint: 'Print your estimate, weight and force, and compare them with the numbers above. Do you store the whole result of `applyForce`?',
      suspect: 'onRoundTrip',
    }),
    'wrong-error': (v: WrongStep & Values<'unlimited'>) => ({
      found: `${measured(v)} After \`onRoundTrip\`, the error of n1 is ${v.result}.`,
      expected: `the error is ${v.expected}. The weight is ${v.weight}. With this weight, the formula for the new error gives ${v.unlimited}${v.unlimited === v.expected ? '' : ', but the error is limited to `maxError`'}.`,
      hint: 'Calculate step 4 of the task by hand, with the median as the time. Does your code limit the result to `maxError`, and store it?',
      suspect: 'onRoundTrip',
    }),
    'invalid-stored': ({ field, value }: Values<'field' | 'value'>) => ({
      found: `The test called \`onRoundTrip\` with an invalid measurement: \`${field}\` was ${value}. Your code changed \`state\`.`,
      expected: `\`onRoundTrip\` ignores the measurement and leaves \`state\` unchanged. ${field === 'seconds' ? 'A time must be from 0 to 10 seconds' : 'A coordinate must have 8 dimensions, and only finite numbers'}.`,
      hint: `Do you check \`${field}\` before you store anything?`,
      suspect: 'onRoundTrip',
    }),
    'valid-ignored': ({ time }: Values<'time'>) => ({
      found: `A round trip of ${time} did not change the coordinate.`,
      expected: 'a move, because every time from 0 to 10 s is possible.',
      hint: 'Does your check accept both limits themselves?',
      isNote: true,
    }),
    'wrong-median': ({ name, times, result, expected }: Results & Values<'name' | 'times'>) => ({
      found: `${times.includes(',') ? `The latest pings to member ${name} took ${times}, in this order` : `The first ping to member ${name} took ${times}`}. \`onRoundTrip\` then calculated its move with a time of ${result}.`,
      expected: `\`onRoundTrip\` uses ${expected}, ${times.includes(',') ? `the median of these times${times.split(',').length > 3 ? '. The task lets you keep three or five times, and your earlier moves matched five' : ''}` : `the only time of ${name}. Times of other members do not count`}.`,
      hint: `Print \`state.latencies.${name}\`: does it hold exactly these times, the oldest first? How do you find the middle one?`,
      suspect: 'onRoundTrip',
    }),
    'too-many-times': ({ name, count }: { name: string; count: number }) => ({
      found: `\`state.latencies\` has ${count} times for ${name}.`,
      expected: 'only the last three or five times.',
      hint: 'Which line removes the oldest time from the stored list?',
      isNote: true,
    }),
    'wrong-adjustment': ({ count, sum, result, expected, padded }: Results & Values<'sum' | 'padded', 'count'>) => ({
      found: `Each ping gives one sample: the measured time minus the new distance without adjustments. ${count === 1 ? 'The first ping gave the sample' : `The samples of the last ${count} pings add up to`} ${sum}. \`onRoundTrip\` then set \`adjustment\` to ${result}.`,
      expected: `${expected}, which is half of ${count === 1 ? 'this sample' : 'the mean of these samples'}.${padded ? ` ${padded} is also correct, if you take the mean of 20 samples and count the missing ones as 0.` : ''}`,
      hint: 'Print `state.adjustmentSamples`, and compare it with the numbers above. Do you take half of the mean of the last 20 samples?',
      suspect: 'onRoundTrip',
    }),
    'wrong-map': ({ rounds, error, largest }: Values<never, 'rounds' | 'error' | 'largest'>) => ({
      found: `Members in 20 cloud regions each sent ${rounds} pings. Then the test compared your estimates with the real round-trip times. Half of the estimates were wrong by ${error}% or more.`,
      expected: `half of the estimates are wrong by at most ${largest}%.`,
      hint: 'Fix the earlier milestones first. Then print the force in `onRoundTrip`: are the moves too small or too large?',
      suspect: 'onRoundTrip',
    }),
  },
} satisfies StageTexts;
