/** Lists the built-in stages. A teacher's stages are in `../stages.ts`, so an update never conflicts with them. */
import { concurrency } from './01-concurrency/stage.ts';
import { consistency } from './02-consistency/stage.ts';
import { election } from './03-election/stage.ts';
import { logReplication } from './04-log-replication/stage.ts';
import { kvStore } from './05-kv-store/stage.ts';
import { logStore } from './06-log-store/stage.ts';
import { snapshots } from './07-snapshots/stage.ts';
import { membership } from './08-membership/stage.ts';
import { gossip } from './09-gossip/stage.ts';
import { coordinates } from './10-coordinates/stage.ts';
import { secretSharing } from './11-secret-sharing/stage.ts';
import { scheduling } from './12-scheduling/stage.ts';
import { ownRaft } from './99-own-raft/stage.ts';

export const builtInDefinitions: unknown[] = [
  concurrency,
  consistency,
  election,
  logReplication,
  kvStore,
  logStore,
  snapshots,
  membership,
  gossip,
  coordinates,
  secretSharing,
  scheduling,
  ownRaft,
];
