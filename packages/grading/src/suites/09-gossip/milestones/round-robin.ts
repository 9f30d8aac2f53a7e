/**
 * §4.3: tests that members are probed in turn, in an order that each member chooses at random, so that every crash is
 * found in time.
 */
import type { Membership, Status } from '@weekend/gossip';
import type { Address } from '@weekend/protocol';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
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
} from '../test-members.ts';

export const roundRobin: MilestoneTest<Membership> = (stage, { seed }) =>
  runGossipScenarios(
    stage,
    ['onProbe', 'onAck'],
    [...Array.from({ length: 8 }, (_, i) => leavesNobodyOut(seed + i)), probesInRounds(seed), spreadsOut(seed)],
  );

const size = 8;
const periods = 60;

const leavesNobodyOut =
  (seed: number): GossipScenario =>
  (testNodes) => {
    const n1 = testNodes.member(names(size), seededChoices(seed, 'n1'));
    // In every second run, members keep joining and dying. Each new member can make a round one period longer.
    const hasChurn = seed % 2 === 0;
    const longest = 2 * (size - 1) - 1 + (hasChurn ? 5 : 0);
    const probedAt = new Map<Address, number>(names(size).map((name) => [name, 0]));
    for (let period = 1; period <= periods; period++) {
      changeMembers(n1, changesAt(period, hasChurn), probedAt, period);
      probedAt.set(probesWell(n1), period);
      probedAt.delete(n1.me);
      for (const [member, last] of probedAt)
        check(period - last <= longest, 'left-out', { node: n1.me, member, periods: period - last, longest });
    }
  };

function changesAt(period: number, hasChurn: boolean): Record<Address, Status> {
  if (!hasChurn) return period === 30 ? { n2: 'dead', n3: 'left', n9: 'alive' } : {};
  return period % 4 === 0 ? { [`n${size + period / 4 - 1}`]: 'dead', [`n${size + period / 4}`]: 'alive' } : {};
}

/** Changes the status of members in the middle of a round. `period` is also their new incarnation. */
function changeMembers(node: Node, to: Record<Address, Status>, probedAt: Map<Address, number>, period: number): void {
  for (const [member, status] of Object.entries(to)) {
    // Also sends the update, for a stage that maintains its order in `onUpdate`. That handler may not be written yet.
    hearsUpdates(node, 'n4', update(status, member, period, member));
    knows(node, member, status, period);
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
    for (let round = 0; round < 6; round++) {
      const targets = Array.from({ length: 4 }, (_, i) => {
        const target = probesWell(n1);
        // These updates do not change which members are live, so the round continues.
        if (round > 1 && i < 2) hearsUpdates(n1, 'n3', update(i === 0 ? 'alive' : 'suspect', target, round, 'n3'));
        return target;
      });
      check(new Set(targets).size === 4, 'incomplete-round', { node: n1.me, targets });
    }
    // All members that remain in this round die. The survivor refutes its suspicion, which could end in the next period.
    const survivor = probesWell(n1);
    for (const name of names(5).slice(1))
      changeMembers(n1, { [name]: name === survivor ? 'alive' : 'dead' }, new Map(), 9);
    probesWell(n1);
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
