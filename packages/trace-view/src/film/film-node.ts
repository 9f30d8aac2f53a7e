/** Chooses what a film shows of a node. */
import type { Address } from '@weekend/protocol';
import { type Entry, formatEntry, shortText } from '../state/entries.ts';
import { type NodeState, readNode } from '../state/read-node.ts';
import type { FilmEntry, FilmNode, Phrase } from './film.ts';

/** A film shows this many of the last entries of a log. */
const maxEntries = 12;

/** Returns a node of a Raft stage or of stage 09, with the named facts. Throws an error if the state is malformed. */
export function toFilmNode(name: Address, state: object, facts: readonly string[]): FilmNode {
  const node = readNode(state);
  if (!node) throw new TypeError(`The state of ${name} is malformed`);
  const read = (fact: string): unknown => factReaders[fact]?.(node) ?? node.indexes[fact] ?? node.members[fact]?.status;
  return {
    name,
    role: node.role ?? 'member',
    ...(node.role && { term: Number(node.term) }),
    log: logOf(node, facts),
    facts: Object.fromEntries(facts.map((fact) => [fact, shortText(read(fact) ?? '')])),
  };
}

/** A crash loses all other facts. */
const factsOnDisk = ['currentTerm', 'votedFor', 'lastLogTerm', 'voters'];

export function toCrashedNode({ hasRestarted: _, facts, ...node }: FilmNode): FilmNode {
  const kept = Object.entries(facts).map(([fact, value]) => [fact, factsOnDisk.includes(fact) ? value : '']);
  return { ...node, role: 'down', facts: Object.fromEntries(kept) };
}

/** A fact can also be a leader's number, such as `nextIndex[n3]`, or the name of a member, which stands for its status. */
const factReaders: Readonly<Record<string, (node: NodeState) => unknown>> = {
  currentTerm: ({ term }) => term,
  votedFor: ({ votedFor }) => votedFor,
  votes: ({ role, votes, peers }) =>
    role === 'leader' ? 'won' : votes === undefined ? '' : `${votes}/${peers.length + 1}`,
  lastLogTerm: ({ log }) => log.at(-1)?.term ?? 0,
  peers: ({ peers }) => peers.toSorted().join(' '),
  voters: ({ firstMembers, changedMembers = firstMembers }) => changedMembers?.voters.toSorted().join(' '),
  data: ({ pairs }) => pairs?.map(({ key, value }) => `${key}=${value}`).join(' '),
  // A script that shows sessions has one client.
  seq: ({ sessions }) => sessions[0]?.seq,
  pings: ({ pings }) => pings,
  events: ({ events }) => events.map(({ name }) => name).join(' '),
  // A script that shows incarnations watches n1.
  incarnation: ({ members }) => members.n1?.incarnation,
};

function logOf({ log, snapshot, commitIndex, firstMembers }: NodeState, facts: readonly string[]): FilmEntry[] {
  const compacted = Number(snapshot?.lastIndex ?? 0);
  const entries: FilmEntry[] = [];
  if (snapshot) entries.push({ index: compacted, term: Number(snapshot.lastTerm), text: '', kind: 'snapshot' });
  for (let index = Math.max(compacted, log.length - maxEntries) + 1; index <= log.length; index++) {
    const kind = index <= commitIndex ? 'committed' : 'stored';
    const text = formatEntry(log, index, firstMembers);
    const detail = detailOf(log[index - 1], text, facts);
    entries.push({ index, term: Number(log[index - 1]?.term), text, kind, ...(detail && { detail }) });
  }
  return entries;
}

/** Returns the part of an entry that belongs to a fact of the nodes, so that a viewer can compare the two. */
function detailOf(entry: Entry | undefined, text: string, facts: readonly string[]): Phrase | undefined {
  const { id } = (entry?.command ?? {}) as { id?: { seq: number } };
  if (facts.includes('seq') && id) return ['text', { text: shortText(`seq ${id.seq}`) }];
  const role = { '(': 'learner', '+': 'voter' }[text.charAt(0)];
  return facts.includes('voters') && role ? [role] : undefined;
}
