/** Reads a node's state for all views: sentences, diagrams, films and the playground. A student's code wrote it, so it can be malformed. */
import type { Address } from '@weekend/protocol';
import type { Entry, Members } from './entries.ts';

/** What the views know of a node of Raft, of stage 02's replicas, or of gossip. */
export interface NodeState {
  me: Address | undefined;
  /** Undefined for a node that does not run Raft. Its term is 0, and its log is empty. */
  role: 'follower' | 'candidate' | 'leader' | undefined;
  term: number;
  votedFor: Address | null;
  leader: Address | null;
  /** The number of votes of a candidate. */
  votes: number | undefined;
  peers: readonly Address[];
  log: readonly Entry[];
  commitIndex: number;
  lastApplied: number;
  snapshot: { lastIndex: number; lastTerm: number } | undefined;
  /** A leader's numbers, by names such as `nextIndex[n2]`. */
  indexes: Readonly<Record<string, number>>;
  firstMembers: Members | undefined;
  /** Undefined until the log changes the members. */
  changedMembers: Members | undefined;
  /** The applied data of a Raft node. */
  pairs: readonly { key: string; value: string }[] | undefined;
  sessions: readonly { seq: number }[];
  /** The data of a replica of stage 02, with or without versions. */
  versions: Readonly<Record<string, { value: unknown; time: number; writer: Address }>>;
  values: Readonly<Record<string, unknown>>;
  /** The list of a member of stage 09, and its events. A scene also counts the pings that the member receives. */
  members: Readonly<Record<Address, { status: string; incarnation: number }>>;
  events: readonly { name: string }[];
  pings: number;
  /** For any other protocol: the fields that the event has changed, as `toAnyProtocol` writes them. */
  changedFields: string | undefined;
}

/** This package cannot import the stages, so this type repeats the fields that it reads. */
interface Fields extends Omit<NodeState, 'role'> {
  role: Pick<NodeState, 'leader'> & { kind: NodeState['role']; votes?: Iterable<Address> } & Partial<LeaderFields>;
  currentTerm: number;
  configurations: readonly { members: Members }[];
  kv: { machine?: Pick<NodeState, 'pairs' | 'sessions'> };
  entries: NodeState['versions'];
}

type LeaderFields = Record<'matchIndex' | 'nextIndex', Record<Address, number>>;

/** Returns undefined for a state that does not match its type. */
export function readNode(state: unknown): NodeState | undefined {
  try {
    return state ? readFields(state) : undefined;
  } catch {
    return undefined;
  }
}

function readFields(state: Partial<Fields>): NodeState | undefined {
  const { me, role, currentTerm: term = 0, votedFor = null, peers = [], log = [], commitIndex = 0, snapshot } = state;
  const { configurations = [], kv, entries: versions = {}, values = {}, members = {}, events = [], pings = 0 } = state;
  const { lastApplied = 0 } = state;
  const isRaft = 'role' in state;
  const isWellFormed = ['follower', 'candidate', 'leader'].includes(`${role?.kind}`) && Array.isArray(state.log);
  if (isRaft && !isWellFormed) return undefined;
  const indexes = (['matchIndex', 'nextIndex'] as const).flatMap((field) =>
    Object.entries(role?.[field] ?? {}).map(([peer, index]) => [`${field}[${peer}]`, index]),
  );
  return {
    ...{ me, term, votedFor, peers, commitIndex, lastApplied, snapshot, versions, values, members, events, pings },
    changedFields: state.changedFields,
    role: role?.kind,
    leader: role?.leader ?? null,
    votes: Symbol.iterator in Object(role?.votes) ? new Set(role?.votes).size : undefined,
    log: isRaft ? log : [],
    indexes: Object.fromEntries(indexes),
    firstMembers: configurations[0]?.members,
    changedMembers: configurations.slice(1).at(-1)?.members,
    pairs: Array.isArray(kv?.machine?.pairs) ? kv.machine.pairs : undefined,
    sessions: kv?.machine?.sessions ?? [],
  };
}
