/** Collects the texts of all stages. */
import { completeTranslation, type Language } from '@weekend/protocol/language';
import { en as concurrencyEn } from './concurrency/en.ts';
import { ja as concurrencyJa } from './concurrency/ja.ts';
import { en as consistencyEn } from './consistency/en.ts';
import { ja as consistencyJa } from './consistency/ja.ts';
import { en as coordinatesEn } from './coordinates/en.ts';
import { ja as coordinatesJa } from './coordinates/ja.ts';
import { en as electionEn } from './election/en.ts';
import { ja as electionJa } from './election/ja.ts';
import { en as gossipEn } from './gossip/en.ts';
import { ja as gossipJa } from './gossip/ja.ts';
import { en as kvStoreEn } from './kv-store/en.ts';
import { ja as kvStoreJa } from './kv-store/ja.ts';
import { en as logReplicationEn } from './log-replication/en.ts';
import { ja as logReplicationJa } from './log-replication/ja.ts';
import { en as logStoreEn } from './log-store/en.ts';
import { ja as logStoreJa } from './log-store/ja.ts';
import { en as membershipEn } from './membership/en.ts';
import { ja as membershipJa } from './membership/ja.ts';
import { en as schedulingEn } from './scheduling/en.ts';
import { ja as schedulingJa } from './scheduling/ja.ts';
import { en as secretSharingEn } from './secret-sharing/en.ts';
import { ja as secretSharingJa } from './secret-sharing/ja.ts';
import { en as snapshotsEn } from './snapshots/en.ts';
import { ja as snapshotsJa } from './snapshots/ja.ts';

export interface StageTexts {
  /**
   * By the scene's milestone, in the order of the steps: one text per outcome. `matters` says why the deciding beat of a film matters. Only `after` may state a
   * rule that the student must find. `goal` then replaces it until the step has passed.
   */
  scenes: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** By milestone: what its rule prevents. */
  prevents: Readonly<Record<string, string>>;
}

export const stageTexts: Readonly<Record<string, Readonly<Record<Language, StageTexts>>>> = {
  concurrency: { en: concurrencyEn, ja: completeTranslation(concurrencyEn, concurrencyJa) },
  consistency: { en: consistencyEn, ja: completeTranslation(consistencyEn, consistencyJa) },
  election: { en: electionEn, ja: completeTranslation(electionEn, electionJa) },
  'log-replication': { en: logReplicationEn, ja: completeTranslation(logReplicationEn, logReplicationJa) },
  'kv-store': { en: kvStoreEn, ja: completeTranslation(kvStoreEn, kvStoreJa) },
  'log-store': { en: logStoreEn, ja: completeTranslation(logStoreEn, logStoreJa) },
  snapshots: { en: snapshotsEn, ja: completeTranslation(snapshotsEn, snapshotsJa) },
  membership: { en: membershipEn, ja: completeTranslation(membershipEn, membershipJa) },
  gossip: { en: gossipEn, ja: completeTranslation(gossipEn, gossipJa) },
  coordinates: { en: coordinatesEn, ja: completeTranslation(coordinatesEn, coordinatesJa) },
  'secret-sharing': { en: secretSharingEn, ja: completeTranslation(secretSharingEn, secretSharingJa) },
  scheduling: { en: schedulingEn, ja: completeTranslation(schedulingEn, schedulingJa) },
};
