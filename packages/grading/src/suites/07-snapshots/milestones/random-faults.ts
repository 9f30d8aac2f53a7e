/** Tests Figure 3 and linearizable histories (§8) in clusters that compact their logs all the time. */
import type { Snapshots } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import type { MistakeTexts } from '../../../texts/texts.ts';
import { tryAllStages } from '../../raft/all-stages/try-all-stages.ts';
import { otherStages } from '../../raft/other-stages.ts';
import { tryHistories } from '../../raft/random-histories.ts';
import { anyOrder } from '../every-order.ts';
import { snapshotNode } from '../test-nodes.ts';
import { en } from '../texts/en.ts';

export const randomFaults: MilestoneTest<Snapshots> = (stage, randomOptions) => {
  const broken =
    anyOrder(stage) ??
    tryHistories(() => snapshotNode(stage, otherStages()), {
      ...randomOptions,
      seeds: Math.ceil(randomOptions.seeds / 3),
    }) ??
    tryAllStages('snapshots', stage, randomOptions);
  // The checks of other stages add hints about their own handlers.
  const texts: MistakeTexts = en.mistakes;
  const hint = broken?.mistake && texts[broken.mistake.id]?.(broken.mistake.values as never).hint;
  return broken && hint ? { ...broken, hint } : broken;
};
