/** The owners of each field of a Raft node's state. The checks of a handler call and the reports both read this table. */
import type { KvState, Role, Stages, State } from '@weekend/raft';

type KeysOfEach<Union> = Union extends unknown ? keyof Union : never;

export type StateField = Exclude<keyof State, 'kv'> | `kv.${keyof KvState}` | `role.${KeysOfEach<Role>}`;

/** The stages that may change a field, in all their handlers or only in the listed ones. */
type Owners = { readonly [Slot in keyof Stages]?: 'all' | readonly (keyof NonNullable<Stages[Slot]>)[] };

/** No stage may change the field. */
const framework: Owners = {};
const roleOwners: Owners = { election: 'all', membership: ['onMembersCommitted'] };
const progressOwners: Owners = { replication: 'all', snapshots: ['onInstallSnapshotReply'] };
const restoreHandlers = ['onRestored', 'onInstallSnapshot'] as const;

export const fieldOwners: Readonly<Record<StateField, Owners>> = {
  currentTerm: { election: 'all' },
  votedFor: { election: 'all' },
  log: { replication: 'all', snapshots: 'all' },
  snapshot: { snapshots: 'all' },
  receiving: { snapshots: 'all' },
  commitIndex: { replication: 'all', snapshots: restoreHandlers },
  lastApplied: { snapshots: restoreHandlers },
  'kv.machine': { keyValue: ['apply'], snapshots: restoreHandlers },
  'kv.writes': { keyValue: 'all' },
  'kv.reads': { keyValue: 'all' },
  'kv.round': { keyValue: 'all' },
  'kv.roundBegan': { keyValue: 'all' },
  'kv.confirmedBy': { keyValue: 'all' },
  'kv.confirmed': { keyValue: 'all' },
  'kv.leaseUntil': { keyValue: 'all' },
  role: roleOwners,
  'role.kind': roleOwners,
  'role.leader': roleOwners,
  'role.votes': { election: 'all' },
  'role.preVotes': { election: 'all' },
  'role.nextIndex': progressOwners,
  'role.matchIndex': progressOwners,
  'role.nextChunk': { snapshots: 'all' },
  me: framework,
  peers: framework,
  lastContact: framework,
  knownCommitIndex: framework,
  largeSends: framework,
  maxEntriesSize: framework,
  unanswered: framework,
  quorumRepliedAt: framework,
  isCutOff: framework,
  noElectionUntil: framework,
  removedInVersion: framework,
  heldVotes: framework,
  hasCaughtUp: framework,
  folder: framework,
  repliedFolders: framework,
  clusterTimeoutFactor: framework,
  configurations: framework,
  receivers: framework,
  compactAfter: framework,
  appliedSize: framework,
  usage: framework,
  reserved: framework,
  hidesKeys: framework,
  writing: framework,
  chunksSent: framework,
  locks: framework,
  lockDeadline: framework,
  releasedKeys: framework,
  lockDuty: framework,
};

/** Returns whether a handler may change a path such as `kv.reads[0].round`. A field without a row is one that the stage has added. */
export function mayChange(slot: keyof Stages, handler: string, path: string): boolean {
  const [field = ''] = /^(?:kv\.|role\.)?[^.[]+/.exec(path) ?? [];
  if (!Object.hasOwn(fieldOwners, field)) return true;
  const handlers: 'all' | readonly string[] = fieldOwners[field as StateField][slot] ?? [];
  return handlers === 'all' || handlers.includes(handler);
}
