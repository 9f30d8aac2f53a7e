/**
 * §4.3: tests that members are probed in turn, in an order that each member chooses at random, so that every crash is
 * found in time.
 */
import type { Membership } from '@weekend/gossip';
import type { Address } from '@weekend/protocol';
import type { MilestoneTest } from '../suite.ts';
import { check } from './check.ts';
import {
  type GossipScenario,
  hearsUpdates,
  knows,
  type Node,
  names,
  probesWell,
  runGossipScenarios,
  seededChoices,
  update,
} from './test-members.ts';

export const roundRobin: MilestoneTest<Membership> = (stage, { seed }) =>
  runGossipScenarios(
    stage,
    ['onProbe', 'onAck'],
    [...Array.from({ length: 4 }, (_, i) => leavesNobodyOut(seed + i)), probesInRounds(seed), spreadsOut(seed)],
  );

const size = 8;
const periods = 70;

const leavesNobodyOut =
  (seed: number): GossipScenario =>
  (testNodes) => {
    const n1 = testNodes.member(names(size), seededChoices(seed, 'n1'));
    const longest = 2 * (size - 1) - 1;
    const probedAt = new Map<Address, number>(names(size).map((name) => [name, 0]));
    for (let period = 1; period <= periods; period++) {
      if (period === 30) changeMembers(n1, probedAt, period);
      probedAt.set(probesWell(n1), period);
      for (const [member, last] of probedAt)
        check(member === n1.me || period - last <= longest, 'left-out', {
          node: n1.me,
          member,
          periods: period - last,
          longest,
        });
    }
  };

/** In the middle of a round, one member dies, one leaves, and one joins. */
function changeMembers(node: Node, probedAt: Map<Address, number>, period: number): void {
  for (const [member, status] of [
    ['n2', 'dead'],
    ['n3', 'left'],
    ['n9', 'alive'],
  ] as const) {
    // Also sends the update, for a stage that maintains its order in `onUpdate`. That handler may not be written yet.
    hearsUpdates(node, 'n4', update(status, member, 1, member));
    knows(node, member, status, 1);
    if (status === 'alive') probedAt.set(member, period);
    else probedAt.delete(member);
  }
}

/** Each round contains every live member. This includes a suspect, so that it hears of the suspicion. */
const probesInRounds =
  (seed: number): GossipScenario =>
  (testNodes) => {
    const n1 = testNodes.member(names(5), seededChoices(seed, 'n1'));
    knows(n1, 'n2', 'suspect', 1);
    for (let round = 0; round < 4; round++) {
      const targets = Array.from({ length: 4 }, () => probesWell(n1));
      check(new Set(targets).size === 4, 'incomplete-round', { node: n1.me, targets });
    }
  };

/** If all members used the same order, they would all ping the same member at the same time. */
const spreadsOut =
  (seed: number): GossipScenario =>
  (testNodes) => {
    const rounds = 2 * (size - 1);
    const targets: Address[][] = names(size).map((me) => {
      const node = testNodes.member([me, ...names(size).filter((name) => name !== me)], seededChoices(seed, me));
      return Array.from({ length: rounds }, () => probesWell(node));
    });
    const distinct = Array.from({ length: rounds }, (_, round) => new Set(targets.map((each) => each[round])).size);
    const mean = distinct.reduce((sum, each) => sum + each) / rounds;
    check(mean >= 3, 'same-order', { members: size, targets: Math.round(mean * 10) / 10 });
  };
