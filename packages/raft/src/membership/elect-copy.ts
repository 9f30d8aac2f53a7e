/** Runs `onElected` of stage 04 on the leader's copy of its state for a learner. No election took place, so nothing is saved or sent. */
import { copyPlainData, type World } from '@weekend/protocol';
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
  const fields = shared.map(([field, value]) => {
    Reflect.set(copy, field, copyPlainData(value));
    return { field, value, before: partsOf(Reflect.get(copy, field)) };
  });
  replication.onElected(copy, new SilentWorld(copy, runtime));
  for (const { field, value, before } of fields) {
    // A new object is a change even if its content is equal. The replies of the learner must not fill a table of the leader.
    const after = partsOf(Reflect.get(copy, field));
    if (after.length === before.length && after.every((part, i) => part === before[i])) Reflect.set(copy, field, value);
  }
  // Some stages append an entry in `onElected`. The leader will use its index for another entry.
  log.length = end;
  Object.assign(copy, { log, commitIndex });
  if (copy.role.kind !== 'leader') return;
  const { nextIndex } = copy.role;
  for (const [peer, next] of Object.entries(nextIndex)) nextIndex[peer] = Math.min(next, end + 1);
}

/** Returns the value, and all keys and values inside it. */
const partsOf = (value: unknown): unknown[] =>
  typeof value === 'object' && value !== null
    ? [value, ...Object.entries(value).flatMap(([key, inner]) => [key, ...partsOf(inner)])]
    : [value];

class SilentWorld extends StageWorld {
  override save(): void {}
  override send(): void {}
}
