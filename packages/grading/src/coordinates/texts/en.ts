/** All texts of stage 10 in English. This file defines the ids of its milestones. */
import type { StageTexts } from '../../texts/texts.ts';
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
        'Calculate the new height with the formula of the task. If the result is below `minHeight`, use `minHeight`.',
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
        'Check all values before you change `state`, and use `Number.isFinite` for the coordinate. Accept a time of 0, but raise it to the task’s minimum before you divide by it.',
      ],
    },
    'latency-filter': {
      title: 'The median of the last pings filters out a single slow ping',
      rule: 'Serf: the median of the last three times of each member',
      hints: [
        'The last times are 50, 50 and 2,000 ms. What is their mean, and what is their median?',
        'Every other member has its own path. Where in `state` do the times of one member belong?',
        'Keep the last three times of each member in `state.latencies`, in the order of their arrival. Sort a copy as numbers to find the median.',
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
        'Multiply the force by both 0.25 and the weight. Store the new position and the new error in `state.own` after each round trip.',
      ],
    },
  },
  mistakes,
} satisfies StageTexts;
