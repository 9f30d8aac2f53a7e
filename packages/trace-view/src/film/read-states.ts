/** Reads what a film shows of a node's state. A malformed state throws an error. */
import type { Address } from '@weekend/protocol';
import type { FilmEntry, FilmNode } from './film.ts';

/** This package cannot import the stages, so these types repeat the fields that it reads. */
export interface Command {
  write?: Write;
  members?: { voters: readonly Address[]; learners: readonly Address[] };
}

export interface Write {
  kind: string;
  key?: string;
  prefix?: string;
  value?: string;
}

interface RaftState {
  role: { kind: FilmNode['role']; votes?: Iterable<Address> };
  currentTerm: number;
  votedFor: Address | null;
  peers: readonly Address[];
  log: readonly { term: number; command: Command }[];
  commitIndex: number;
  snapshot?: { lastIndex: number; lastTerm: number };
  configurations: readonly Required<Pick<Command, 'members'>>[];
  kv: { machine: { pairs: readonly { key: string; value: string }[] } };
}

interface MemberState {
  members: Readonly<Record<Address, { status: string; incarnation: number }>>;
  events: readonly { name: string }[];
  /** A scene counts the pings that the member receives. */
  pings?: number;
}

/** Keep a film small, whatever a student's code stores. */
const [maxEntries, maxTextLength] = [12, 40];

/** Returns any value as a short text. */
export const shortText = (value: unknown): string => String(value).slice(0, maxTextLength);

/** Returns a node of a Raft stage or of stage 09, with the named facts. */
export function toFilmNode(name: Address, state: object, facts: readonly string[]): FilmNode {
  const readFacts = (read: (fact: string) => unknown): FilmNode['facts'] =>
    Object.fromEntries(facts.map((fact) => [fact, shortText(read(fact) ?? '')]));
  if (!('role' in state))
    return { name, role: 'member', log: [], facts: readFacts((fact) => memberFact(state as MemberState, fact)) };
  const raft = state as RaftState;
  const role = raft.role.kind;
  if (!['follower', 'candidate', 'leader'].includes(role)) throw new TypeError(`${name} has an unknown role`);
  const term = Number(raft.currentTerm);
  return { name, role, term, log: logOf(raft), facts: readFacts((fact) => raftFacts[fact]?.(raft)) };
}

const raftFacts: Readonly<Record<string, (state: RaftState) => unknown>> = {
  votedFor: ({ votedFor }) => votedFor,
  votes: ({ role: { kind, votes }, peers }) =>
    kind === 'leader' ? 'won' : votes && `${new Set(votes).size}/${peers.length + 1}`,
  peers: ({ peers }) => peers.toSorted().join(' '),
  voters: ({ configurations }) => configurations.at(-1)?.members.voters.toSorted().join(' '),
  data: ({ kv }) => kv.machine.pairs.map(({ key, value }) => `${key}=${value}`).join(' '),
};

function memberFact({ members, events, pings = 0 }: MemberState, fact: string): unknown {
  if (fact === 'pings') return pings;
  if (fact === 'events') return events.map(({ name }) => name).join(' ');
  // A script that shows incarnations watches n1.
  return fact === 'incarnation' ? members.n1?.incarnation : members[fact]?.status;
}

function logOf({ log, snapshot, commitIndex, configurations }: RaftState): FilmEntry[] {
  const compacted = Number(snapshot?.lastIndex ?? 0);
  const entries: FilmEntry[] = [];
  if (snapshot) entries.push({ index: compacted, term: Number(snapshot.lastTerm), text: '', kind: 'snapshot' });
  let voters = configurations[0]?.members.voters ?? [];
  for (let index = Math.max(compacted, log.length - maxEntries) + 1; index <= log.length; index++) {
    const { term, command } = log[index - 1] as RaftState['log'][number];
    const kind = index <= commitIndex ? 'committed' : 'stored';
    entries.push({ index, term: Number(term), text: formatCommand(command, voters), kind });
    voters = command.members?.voters ?? voters;
  }
  return entries;
}

/** Returns `x=A` for a write, `−n3` and `+n4` for a change of the voters, `(n4)` for a learner, and nothing for a no-op. */
function formatCommand({ write, members }: Command, votersBefore: readonly Address[]): string {
  if (write) return formatWrite(write);
  if (!members) return '';
  const removed = votersBefore.find((node) => !members.voters.includes(node));
  const promoted = members.voters.find((node) => !votersBefore.includes(node));
  return shortText(removed ? `−${removed}` : promoted ? `+${promoted}` : `(${members.learners.join(' ')})`);
}

export const formatWrite = ({ kind, key, prefix, value }: Write): string =>
  shortText(value === undefined ? `${kind} ${key ?? prefix}` : `${key}=${value}`);
