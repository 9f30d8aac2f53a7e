/** Creates the `role` for a receiver that is not a voter. It inherits nothing that a handler of replies has written. */
import { copyPlainData, type World } from '@weekend/protocol';
import type { Replication } from '../stages.ts';
import type { Leader, Raft, Role, State } from '../state.ts';
import { HoldingWorld } from './holding-world.ts';

const leaderFields: readonly string[] = ['kind', 'nextIndex', 'matchIndex', 'nextChunk'] satisfies (keyof Leader)[];

/** Returns the fields that the stages have added to a leader's `role`. */
export const addedFields = (role: Role): [string, unknown][] =>
  Object.entries(role).filter(([field]) => !leaderFields.includes(field));

/** Returns the same stage, but `onElected` stores its result in `state.roleForReceivers`. Use it only for a real election. */
export const notingRole = (stage: Replication): Replication => ({
  ...stage,
  onElected(state, world) {
    stage.onElected(state, world);
    const fields = addedFields(state.role);
    if (fields.length > 0) state.roleForReceivers = copyPlainData(Object.fromEntries(fields));
  },
});

/** Returns the same stage, but a value in `state.roleForReceivers` changes when `onCommand` changes it in `role`, as with a counter. */
export const notingCommands = (stage: Replication): Replication => ({
  ...stage,
  onCommand(state, command, world) {
    const updates = watchValues(state.roleForReceivers, () => state.role);
    const index = stage.onCommand(state, command, world);
    for (const update of updates) update();
    return index;
  },
});

/** Returns a function for each simple value in `target`. It copies this value from the source, if the source has changed it since now. */
function watchValues(target: object | undefined, readSource: () => unknown): (() => void)[] {
  if (!target) return [];
  return Object.entries(target).flatMap(([key, value]) => {
    const read = (): unknown => Object(readSource())[key];
    if (typeof value === 'object' && value !== null) return watchValues(value, read);
    const before = read();
    return () => {
      if (read() !== before) Reflect.set(target, key, copyPlainData(read()));
    };
  });
}

const emptyRole = (): Leader => ({ kind: 'leader', nextIndex: {}, matchIndex: {} });

/**
 * Returns an empty role, plus the fields that `onElected` sets only once in a term, taken from `roleForReceivers`. Finds these
 * fields with a trial call of `onElected`, which can change the stage's objects in `copy`.
 */
export function createReceiverRole(stage: Replication, copy: State, runtime: World<Raft>): Leader {
  if (!copy.roleForReceivers) return emptyRole();
  const trial = { ...copy, role: emptyRole() };
  const end = copy.log.length;
  try {
    stage.onElected(trial, new HoldingWorld(trial, runtime));
  } catch {
    // The handler may have read a missing field. The caller runs it again with this field, so any other error is reported then.
  }
  copy.log.length = end;
  const missing = Object.entries(copy.roleForReceivers).filter(
    ([field]) => Reflect.get(trial.role, field) === undefined,
  );
  return { ...emptyRole(), ...copyPlainData(Object.fromEntries(missing)) };
}
