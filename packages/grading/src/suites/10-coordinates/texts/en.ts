/** All texts of stage 10 in English. This file defines the ids of its milestones. */
import type { StageTexts } from '../../../texts/texts.ts';
import { mistakes } from './mistakes.en.ts';

export const en = {
  title: 'Network coordinates',
  milestones: {
    distance: {
      title: 'Two coordinates give an estimated round-trip time',
      rule: 'Vivaldi, height vectors: the distance of the positions plus both heights',
      hints: [
        'On a flat map, the distance between two points is the root of the sum of two squares. What changes with eight dimensions?',
        'Which parts of the round trip do the heights describe, and how often does a message use each of these parts?',
        'Add both heights to the distance between the vectors, and then both adjustments. If the result is not above 0, return the sum without the adjustments.',
      ],
    },
    spring: {
      title: 'A spring pushes or pulls a coordinate along the line to the other coordinate',
      rule: 'Vivaldi: a positive force pushes `own` away from `other`',
      hints: [
        'You are at 30 and the other member is at 0. A force of 10 pushes you. Where are you then?',
        'The direction is the difference of the positions, divided by its length. It always has the length 1.',
        'Return a copy of `own`. To each number of its vector, add `force` times the difference on this axis, divided by the length. The difference is `own` minus `other`. Keep the `error` and the `adjustment`.',
      ],
    },
    'random-direction': {
      title: 'Two members at the same position are pushed apart in a random direction',
      rule: 'Vivaldi: all members begin at the same position, so the direction must be random',
      hints: [
        'The first two members are both at the origin. What does your code divide by?',
        'Equal positions give no direction, so you must choose one. If it is always the same, all members stay on one line.',
        'If the length of the difference is 0, pass all indexes of the vector to `choose`. Return a copy of `own` in which `force` is added to the number at that index.',
      ],
    },
    height: {
      title: 'A force also changes the height',
      rule: 'Vivaldi, height vectors: the height is the delay of a member’s own link',
      hints: [
        'A member at home has a slow access link. All its round trips are longer by the same time. Which number of its coordinate should grow?',
        'A push changes both the position and the height. Compare your code for the height with the formula in the task.',
        'If the positions differ, add `force * (own.height + other.height) / length` to the height. If the result is below `minHeight`, use `minHeight`.',
      ],
    },
    confidence: {
      title: 'A ping moves a member in the right direction, by the right amount',
      rule: 'Vivaldi, Figure 3: the size of a move depends on both errors',
      hints: [
        'Compare the estimate with the measured time. Must the two members move apart, or closer together? How large is the force, and which sign does it have?',
        'A positive force pushes your member away from the other one, and the move must bring the estimate closer to the time. A member with a high error must move further than a reliable one, and its error must change faster.',
        'Before you move, calculate the estimate, and the weight `state.own.error / errorSum`. Set `state.own` to the result of `applyForce` for the force `0.25 * weight * (time - estimate)`. Then add `0.25 * weight * (Math.abs(estimate - time) / time - state.own.error)` to `state.own.error`, and limit it to `maxError`.',
      ],
    },
    'invalid-data': {
      title: 'Impossible measurements change nothing',
      rule: 'A member checks what it receives before it uses it',
      hints: [
        'What happens to your position if one number of the other coordinate is NaN? And what do you send to the next member then?',
        'List what your code must check: the round-trip time, the number of dimensions of the vector, and each number of the coordinate.',
        'Before you change `state`, return unless the time is from 0 to 10, the vector has your number of dimensions, and `Number.isFinite` accepts every number of the coordinate. Raise a time of 0 to 0.000001 before you divide by it.',
      ],
    },
    'latency-filter': {
      title: 'A member ignores a single slow ping, but follows a changed route',
      rule: 'Step 6: a member chooses one of the last three times of each other member',
      hints: [
        'The last times are 50, 50 and 2,000 ms. Which of them do you believe? And if they are 50, 200 and 200 ms?',
        'One unusual ping can be the longest or the shortest of three times, but two similar times describe the route. Your choice must also work while the list has only one or two times.',
        'After the checks of step 5, add the three lines of step 6. Take the middle time of `sorted`, the median, at the index `Math.floor(sorted.length / 2)`. Raise it to at least 0.000001, and use it as `time` in all later lines.',
      ],
    },
    adjustment: {
      title: 'An adjustment corrects errors that positions cannot explain',
      rule: 'Serf: the adjustment is half of the mean of the last 20 samples',
      hints: [
        'Some paths make a detour, which no position can explain. What is the difference between the measured time and the distance of the coordinates?',
        'A sample is the part of `time` that positions and heights do not explain. Both members add their adjustment to the distance, so each one corrects half of the mean.',
        'After the move, calculate the new distance with the heights, but without the adjustments. Append `time` minus this distance to `state.adjustmentSamples`, and keep the last 20. Set `state.own.adjustment` to half of their mean.',
      ],
    },
    'cloud-regions': {
      title: 'The estimates between 20 cloud regions become accurate',
      rule: 'Vivaldi: the estimates fit the measured times',
      hints: [
        'This test repeats `onRoundTrip` many times. Follow your estimate for one pair from ping to ping. Does it approach the measured time, jump, or stay the same?',
        'If the moves are too large, each ping undoes the fit to the other members. If they are too small, the members do not reach their places in time.',
        'Multiply the force by both 0.25 and the weight. Store the new position and the new error in `state.own` after each round trip.',
      ],
    },
  },
  mistakes,
} satisfies StageTexts;
