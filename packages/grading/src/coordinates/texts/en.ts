/**
 * All texts of stage 10 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */
import type { StageTexts } from '../../texts/texts.ts';
import type { InvalidUsed, WrongDistance, WrongPosition, WrongStep } from './values.ts';

const positionHints: Record<WrongPosition['cause'], string> = {
  unknown:
    'Print the difference of the positions and its length. Do you use all axes, and a random direction only for equal positions?',
  opposite: 'A positive force pushes the two coordinates apart. In which direction does your code move the coordinate?',
  'not-a-unit': 'The force is the length of the move. Divide the difference of the positions by its own length first.',
};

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
      rule: 'Vivaldi: the force acts in the direction from the other node to this one',
      hints: [
        'You are at 30 and the other member is at 0. A force of 10 pushes you. Where are you then?',
        'The direction is the difference of the positions, divided by its length. It always has the length 1.',
        'Return a new coordinate. For this milestone, only the position changes. A later milestone also changes the height.',
      ],
    },
    'random-direction': {
      title: 'Two members at the same position are pushed apart in a random direction',
      rule: 'Vivaldi: all nodes begin at the same place, so the direction must be random',
      hints: [
        'The first two members are both at the origin. What does your code divide by?',
        '`choose` returns one of the items of an array. Which directions can a vector with eight numbers have?',
        'If the direction is always the same, all members stay on one line. Over many pushes, your code must use every axis.',
      ],
    },
    height: {
      title: 'The access link is part of every round trip',
      rule: 'Vivaldi, height vectors: a force also changes the height',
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
      rule: 'A node checks what it receives before it uses it',
      hints: [
        'What happens to your position if one number of the other coordinate is NaN? And what do you send to the next member then?',
        'List what your code must check: the round-trip time, the number of dimensions of the vector, and each number of the coordinate.',
        'A time of 0 is valid, because clocks count whole milliseconds. By which number does your code divide?',
      ],
    },
    'latency-filter': {
      title: 'A single slow message changes nothing',
      rule: 'Serf: the median of the last three times of each member',
      hints: [
        'The last times are 50, 50 and 2,000 ms. What is their mean, and what is their median?',
        'Every other member has its own path. Where in `state` do the times of one member belong?',
        'To find the median you sort the times. In which order must you store them, so that the oldest one is removed first?',
      ],
    },
    adjustment: {
      title: 'An adjustment corrects errors that positions cannot explain',
      rule: 'Serf: half of the mean difference of the last 20 measurements',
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
    'argument-changed': ({ call }: { call: string }) => ({
      found: `${call} changed a coordinate that it received.`,
      expected: 'an unchanged argument, because it belongs to the caller. Return a new coordinate.',
      hint: 'Which line assigns to an argument or to its `vector`? Copy it first.',
    }),
    'not-a-time': ({ call, result }: { call: string; result: string }) => ({
      found: `${call} returned ${result}.`,
      expected: 'a number of seconds.',
    }),
    'not-a-coordinate': ({ call }: { call: string }) => ({
      found: `After ${call}, the coordinate has a value that is not a finite number, or a vector with a different number of dimensions.`,
      expected: 'a coordinate with finite numbers only.',
      hint: 'NaN comes from an invalid argument, or from 0 / 0. Which arguments do you check, and which divisors can be 0?',
    }),
    'wrong-distance': ({ a, b, result, expected, isNegative }: WrongDistance) => ({
      found: `Your code estimated ${result} between the coordinates [${a}] and [${b}].`,
      expected: isNegative
        ? `${expected}, without the adjustments. Leave them out if they would make the sum 0 or negative.`
        : `${expected}.`,
      hint: 'Calculate the three parts by hand: positions, heights, adjustments. Which one differs? When are the adjustments left out?',
    }),
    'wrong-position': ({ call, result, expected, cause }: WrongPosition) => ({
      found: `${call} moved the coordinate to ${result}.`,
      expected: `${expected}.`,
      hint: positionHints[cause],
    }),
    'other-field-changed': ({ call }: { call: string }) => ({
      found: `${call} changed the error or the adjustment.`,
      expected: 'a force changes only the position and the height.',
      hint: 'Which fields does the result take over from `own`?',
    }),
    'random-not-from-choose': () => ({
      found: 'applyForce returned two different results, although `choose` returned the same items.',
      expected: 'the same result, because all random numbers come from `choose`.',
      hint: 'Look for `Math.random`, or for a variable outside your functions.',
    }),
    'not-pushed-apart': ({ force, moved }: { force: string; moved: string }) => ({
      found: `Two members are at the same position. A force of ${force} moved one of them by ${moved}.`,
      expected: `a move of ${force} in a random direction.`,
      hint: 'Build the direction with `choose`. Is its length 1? Can it use each of the axes?',
    }),
    'too-few-directions': ({ pushes, axes, dimensions }: { pushes: number; axes: number; dimensions: number }) => ({
      found: `${pushes} random pushes used ${axes} of the ${dimensions} axes.`,
      expected: 'each axis is used. Otherwise the map has fewer dimensions, and its times are less exact.',
      hint: 'Build the direction with `choose`. Is its length 1? Can it use each of the axes?',
    }),
    'wrong-height': ({ call, result, expected }: { call: string; result: string; expected: string }) => ({
      found: `${call} returned the height ${result}.`,
      expected: `${expected}.`,
      hint: 'Compare your code with the rules for the height: the formula, `minHeight`, and the case of equal positions.',
    }),
    'wrong-move': ({ own, estimate, time, weight, force, result, expected }: WrongStep & { force: string }) => ({
      found: `A member is at ${own}. Its estimate for another member is ${estimate}, but the ping takes ${time}. \`onRoundTrip\` moved the member to ${result}.`,
      expected: `the member moves to ${expected}. The weight is ${weight}, so the force is ${force}.`,
      hint: 'Print your estimate, weight and force. Which one differs? Do you store the whole result of `applyForce`?',
    }),
    'wrong-error': ({ own, estimate, time, weight, result, expected }: WrongStep) => ({
      found: `A member at ${own} estimated ${estimate}, and the filtered measurement was ${time}. Its new \`error\` is ${result}.`,
      expected: `${expected}. Step 4 of the task calculates it with the weight ${weight}, and limits it to \`maxError\`.`,
      hint: 'Calculate step 4 by hand, with this estimate and this time. Does your code use the same numbers, limit the result to `maxError`, and store it?',
    }),
    'not-repeatable': () => ({
      found: 'onRoundTrip gave two different results for equal states and measurements.',
      expected:
        'the same result. Everything that a member remembers belongs in `state`, because all members in a test share the file.',
      hint: 'Look for `Math.random`, or for a variable outside your functions.',
    }),
    'invalid-used': ({ time, vector, height, error, adjustment }: InvalidUsed) => ({
      found: `A round trip of ${time} to a member with vector ${vector}, height ${height}, error ${error} and adjustment ${adjustment} changed \`state\`.`,
      expected: 'this measurement is ignored, because it cannot be true.',
      hint: 'Which of these values is impossible? Do you check it before you store anything?',
    }),
    'valid-ignored': ({ time }: { time: string }) => ({
      found: `A round trip of ${time} did not change the coordinate.`,
      expected: 'a move, because every time from 0 to 10 s is possible.',
      hint: 'Does your check accept both limits themselves?',
      isNote: true,
    }),
    'wrong-median': ({ name, times, result, expected }: Record<'name' | 'times' | 'result' | 'expected', string>) => ({
      found: `The recent measurements of ${name} are: ${times}. But your code moved the member as if the time were ${result}.`,
      expected: `${expected}, the median of the measurements of ${name} alone.`,
      hint: 'Print `state.latencies`. Does it contain these times for this member, the oldest first? How do you find the middle one?',
    }),
    'too-many-times': ({ name, count }: { name: string; count: number }) => ({
      found: `\`state.latencies\` has ${count} times for ${name}.`,
      expected: 'only the last three or five times.',
      hint: 'Which line removes the oldest time from the stored list?',
      isNote: true,
    }),
    'wrong-adjustment': ({
      count,
      sum,
      result,
      expected,
    }: { count: number } & Record<'sum' | 'result' | 'expected', string>) => ({
      found: `Each measurement gives one sample: the time minus the new distance without adjustments. ${count === 1 ? 'The first sample is' : `The last ${count} samples add up to`} ${sum}. \`onRoundTrip\` set the adjustment to ${result}.`,
      expected: `the adjustment is ${expected}, half of the mean of the samples.${count < 20 ? ' The sum divided by 40 is also correct.' : ''}`,
      hint: 'Print `state.adjustmentSamples`. Is each one the filtered time minus the new distance without adjustments? Do you store half of the mean of the last 20?',
    }),
    'wrong-map': ({ rounds, error, largest }: { rounds: number; error: number; largest: number }) => ({
      found: `After ${rounds} rounds among 20 regions of a cloud, the median error of the estimates is ${error}%.`,
      expected: `at most ${largest}%.`,
      hint: 'Fix the earlier milestones first. Then print the force of each move. Are the moves too small or too large?',
    }),
  },
} satisfies StageTexts;
