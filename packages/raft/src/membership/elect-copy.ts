/** Runs `onElected` of stage 04 on the leader's copy of its state for a learner. No election took place, so nothing is saved or sent. */
import type { World } from '@weekend/protocol';
import { StageWorld } from '../runtime/stage-world.ts';
import type { Stages } from '../stages.ts';
import type { Raft, State } from '../state.ts';

/** `copy` keeps sharing its objects with the leader's state, because `onCommand` may update a stage's own data there. */
export function electCopy({ replication }: Stages, copy: State, runtime: World<Raft>): void {
  const { log, commitIndex } = copy;
  const end = log.length;
  replication.onElected(copy, new SilentWorld(copy, runtime));
  // Some stages append an entry in `onElected`. The leader will use its index for another entry.
  log.length = end;
  Object.assign(copy, { log, commitIndex });
  if (copy.role.kind !== 'leader') return;
  const { nextIndex } = copy.role;
  for (const [peer, next] of Object.entries(nextIndex)) nextIndex[peer] = Math.min(next, end + 1);
}

class SilentWorld extends StageWorld {
  override save(): void {}
  override send(): void {}
}
