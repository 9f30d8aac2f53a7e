/** Describes a node's state as a few short facts, for diagrams: those of Raft, of stage 02's replicas, and of gossip. */
import type { Address } from '@weekend/protocol';
import { pair, version } from './messages.ts';
import { formatTerms, phrase } from './templates.ts';

/** Encoded texts by topic, such as `role`, `vote`, `log` or `nextIndex[n2]`. */
export type Facts = Readonly<Record<string, string>>;

export interface RaftFields {
  me?: Address;
  peers?: readonly Address[];
  currentTerm: number;
  votedFor: Address | null;
  log: readonly { term: number }[];
  role: {
    kind: 'follower' | 'candidate' | 'leader';
    leader?: Address | null;
    nextIndex?: Record<Address, number>;
    matchIndex?: Record<Address, number>;
  };
  commitIndex: number;
  snapshot?: { lastIndex: number };
  configurations: readonly { members: Members }[];
}

type Members = Record<'voters' | 'learners', readonly Address[]>;

export interface OtherFields {
  me?: Address;
  members?: Record<Address, { status: string; incarnation: number }>;
  entries?: Record<string, Parameters<typeof version>[1]>;
  values?: Record<string, unknown>;
}

/** Returns no facts for a state that does not match its type. */
export function encodeFacts(state: object): Facts {
  try {
    return Object.fromEntries('role' in state ? raftFacts(state as RaftFields) : otherFacts(state));
  } catch {
    return {};
  }
}

function* raftFacts(state: RaftFields): Generator<[string, string]> {
  const { currentTerm: term, votedFor, log, role, commitIndex, snapshot } = state;
  yield ['role', phrase(role.kind, { term })];
  yield ['vote', votedFor === null ? phrase('no-vote') : phrase('voted-for', { node: votedFor })];
  if (role.leader) yield ['leader', phrase('follows', { node: role.leader })];
  if (snapshot) yield ['snapshot', phrase('snapshot', { index: snapshot.lastIndex })];
  yield ['log', log.length === 0 ? phrase('empty-log') : phrase('log', { terms: `[${formatTerms(log)}]` })];
  yield ['commitIndex', `commitIndex ${commitIndex}`];
  const members = currentMembers(state);
  for (const group of ['voters', 'learners'] as const)
    if (members?.[group].length) yield [group, phrase(group, { nodes: members[group].join(' ') })];
  for (const field of ['matchIndex', 'nextIndex'] as const)
    for (const [peer, index] of Object.entries(role[field] ?? {}))
      yield [`${field}[${peer}]`, `${field}[${peer}] ${index}`];
}

/** Before stage 08, the members in the log have no effect and would contradict the events. Then this returns undefined. */
export function currentMembers({ configurations, me, peers }: RaftFields): Members | undefined {
  const latest = configurations.length > 1 ? configurations.at(-1)?.members : undefined;
  return latest?.voters.every((voter) => voter === me || peers?.includes(voter)) ? latest : undefined;
}

function* otherFacts({ members = {}, entries = {}, values = {} }: OtherFields): Generator<[string, string]> {
  for (const [member, { status, incarnation }] of Object.entries(members))
    yield [`member ${member}`, phrase('member', { member, status, incarnation })];
  for (const [key, each] of Object.entries(entries)) yield [`key ${key}`, version(key, each)];
  for (const [key, value] of Object.entries(values)) yield [`key ${key}`, pair({ key, value })];
}
