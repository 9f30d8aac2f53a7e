/** Tests Figure 3 and linearizable histories (§8) in clusters whose members change all the time. */
import type { Membership } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { tryAllStages } from '../../raft/all-stages/try-all-stages.ts';
import { otherStages } from '../../raft/other-stages.ts';
import { tryHistories } from '../../raft/random-histories.ts';
import { withOperator } from '../operator.ts';
import { membershipNode } from '../test-nodes.ts';
import { noLeaderHint } from '../texts/mistakes.en.ts';

/** The nodes' names. A simulation uses three or five of them. */
const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];

export const randomFaults: MilestoneTest<Membership> = (stage, options) => {
  const createNode = () => withOperator(membershipNode(stage, otherStages()), nodes);
  const broken =
    tryHistories(createNode, { ...options, seeds: Math.ceil(options.seeds / 2) }) ??
    tryAllStages('membership', stage, options);
  // The hint of stage 05 is about handlers that this stage does not have.
  return broken?.mistake?.id === 'client-without-reply' ? { ...broken, hint: noLeaderHint } : broken;
};
