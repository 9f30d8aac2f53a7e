/** Runs `onElected` of stage 04 on the leader's copy of its state for a learner. No election took place, so only the copy may change. */
import { copyPlainData, findDifference, type World } from '@weekend/protocol';
import { StageWorld } from '../runtime/stage-world.ts';
import type { Stages } from '../stages.ts';
import type { Raft, State } from '../state.ts';

/** These fields can be large, and belong to other code. */
const largeFields: readonly string[] = ['kv', 'snapshot', 'writing', 'receiving', 'locks', 'receivers'];

/** `copy` shares its objects with the leader's state. Afterwards, it has its own version of each field that `onElected` has changed. */
export function electCopy({ replication }: Stages, copy: State, runtime: World<Raft>): void {
  const { log, commitIndex, ...others } = copy;
  const end = log.length;
  const shared = Object.entries(others).filter(([field]) => !largeFields.includes(field));
  for (const [field, value] of shared) Reflect.set(copy, field, copyPlainData(value));
  replication.onElected(copy, new SilentWorld(copy, runtime));
  for (const [field, value] of shared)
    if (!findDifference(Reflect.get(copy, field), value, field)) Reflect.set(copy, field, value);
  // Some stages append an entry in `onElected`. The leader will use its index for another entry.
  log.length = end;
  Object.assign(copy, { log, commitIndex });
}

class SilentWorld extends StageWorld {
  override save(): void {}
  override send(): void {}
}
