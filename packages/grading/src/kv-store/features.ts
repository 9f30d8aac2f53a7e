/** Decides which features of Consul a milestone uses. */
import { findMissingFeatures, type KeyValue, type KvFeature, type MissingFeatures } from '@weekend/raft';
import { StageError } from '../stage-errors.ts';

/**
 * Returns the features that a milestone avoids, because the stage leaves them out. The milestone always uses those in
 * `tested`. If the stage calls `notWritten` for one of them, the milestone ends as not written.
 */
export function avoidedFeatures(stage: KeyValue, tested: readonly KvFeature[]): MissingFeatures {
  const missing = new Map(findMissingFeatures(stage));
  for (const feature of tested) {
    const notWritten = missing.get(feature);
    if (notWritten) throw new StageError(notWritten);
    missing.delete(feature);
  }
  return missing;
}
