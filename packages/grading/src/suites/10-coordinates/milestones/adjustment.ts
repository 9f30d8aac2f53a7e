/**
 * Tests the adjustment: the part of the measured times that positions cannot explain. Each member adds half of the mean
 * difference, because the other member adds the other half.
 */
import type { Coordinates } from '@weekend/gossip';
import { Random } from '@weekend/simulator';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { formatTime } from '../format.ts';
import { coordinate, findMistakeWithoutEvents, Member, rawDistance } from '../stage-calls.ts';
import { drawCoordinate } from './distance.ts';

export const adjustment: MilestoneTest<Coordinates> = (stage, { seed }) => {
  const story: string[] = [];
  return findMistakeWithoutEvents(() => {
    const random = new Random(seed, 'adjustment');
    const n1 = new Member(stage, random, coordinate([0.1]), story);
    const differences: number[] = [];
    for (let i = 0; i < 60; i++) {
      // Each member is measured five times. The last round trip is slow, and the filter replaces its time.
      const member = Math.floor(i / 5);
      const [other, time] = [drawCoordinate(random), 0.6 - member * 0.05];
      // Step 6 also runs if the weight is 0.
      if (i === 59) n1.state.own = { ...n1.own, error: 0 };
      n1.measures(`n${member + 2}`, other, i % 5 === 4 ? 2 : time);
      differences.push(time - rawDistance(n1.own, other));
      const last = differences.slice(-20);
      const sum = last.reduce((total, each) => total + each);
      const result = n1.own.adjustment;
      // As in Serf, differences that are still missing may count as 0.
      const isRight = [last.length, 20].some((count) => Math.abs(result - sum / count / 2) < 0.00005);
      const times = {
        sum: formatTime(sum, 6),
        result: formatTime(result),
        expected: formatTime(sum / last.length / 2),
      };
      const padded = last.length < 20 ? formatTime(sum / 20 / 2) : '';
      check(isRight, 'wrong-adjustment', { ...times, padded, count: last.length });
    }
  }, story);
};
