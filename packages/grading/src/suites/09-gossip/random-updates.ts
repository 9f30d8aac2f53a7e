/** Sends random updates to one member, and compares what it forwards with a model. */

import { type Membership, statuses, type Update } from '@weekend/gossip';
import type { Random } from '@weekend/simulator';
import type { RandomOptions, RuleViolation } from '../../suite.ts';
import { randomScenarios } from '../raft/random-runs.ts';
import { OutgoingModel } from './outgoing-model.ts';
import { names, runGossipScenarios, update } from './test-members.ts';

/** Events take part if `onEvent` is one of the `needed` handlers. */
export const randomUpdates = (
  stage: Membership,
  needed: readonly (keyof Membership)[],
  options: RandomOptions,
): RuleViolation | undefined =>
  runGossipScenarios(
    stage,
    needed,
    randomScenarios(options, { label: 'update', seedsPerRun: 10, events: 14 }, (testNodes, randoms, { seed }) => {
      const updates = randoms.map((random) => drawUpdate(random, needed.includes('onEvent')));
      const model = new OutgoingModel(testNodes.member([...names(5), 'n40']));
      for (const each of updates) {
        model.receive(each);
        if (seed % 2 === 0) model.ping();
      }
      model.drain();
      model.receive(...updates.filter((each) => each.kind === 'event' || each.member !== 'n1'));
      model.drain();
    }),
  );

function drawUpdate(random: Random, hasEvents: boolean): Update {
  if (hasEvents && random.happens(0.5))
    return {
      kind: 'event',
      time: random.between(1, 3),
      name: random.pick(['deploy', 'n4']),
      payload: random.pick(['', 'v1']),
    };
  const member = random.pick(['n1', 'n4', 'n5', 'n40', 'n7']);
  // n7 is a new member. The name n40 starts with another name. An accuser can die or leave too.
  const kind = member === 'n7' ? 'alive' : random.pick(statuses);
  const accuser = member === 'n5' ? 'n4' : 'n5';
  return update(kind, member, random.between(1, 3), kind === 'alive' || kind === 'left' ? member : accuser);
}
