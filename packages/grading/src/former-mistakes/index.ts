/** Keeps the released ids and values of mistakes in the JSON output, for the scripts of teachers. */
import type { Mistake } from '../texts/texts.ts';
import { concurrency } from './concurrency.ts';
import type { FormerMistakes } from './former-mistake.ts';
import { coordinates, gossip, logStore, scheduling, secretSharing } from './later-stages.ts';
import { election, kvStore, logReplication, membership, snapshots } from './raft.ts';

/** By the name of the stage. */
export const formerMistakes: Readonly<Record<string, FormerMistakes>> = {
  concurrency,
  election,
  'log-replication': logReplication,
  'kv-store': kvStore,
  'log-store': logStore,
  snapshots,
  membership,
  gossip,
  coordinates,
  'secret-sharing': secretSharing,
  scheduling,
};

/** Returns the mistake with its `formerIds`, and with the released values that follow from its own. */
export function withFormerNames(stage: string, mistake: Mistake): Mistake {
  const values = mistake.values as never;
  const matching = Object.entries(formerMistakes[stage] ?? {}).filter(
    ([, { now, when }]) => now.includes(mistake.id) && (when?.(values) ?? true),
  );
  const formerIds = matching.map(([id]) => id).filter((id) => id !== mistake.id);
  const restored = matching
    .flatMap(([, former]) => Object.entries(former.values ?? {}))
    .map(([name, calculate]) => [name, calculate(values)])
    .filter(([, value]) => value !== undefined);
  return {
    ...mistake,
    values: { ...Object.fromEntries(restored), ...mistake.values },
    ...(formerIds.length > 0 && { formerIds }),
  };
}
