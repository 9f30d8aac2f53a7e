/** Describes a node's state as parts of a sentence, such as `is a follower in term 5` and `has an empty log`. */
import { currentMembers, type OtherFields, type RaftFields } from './facts.ts';
import { pair } from './messages.ts';
import { formatTerms, phrase } from './templates.ts';

/** Encoded texts by topic, such as `role`, `vote`, `log` or `nextIndex[n2]`. */
export type Predicates = Readonly<Record<string, string>>;

/** Returns nothing for a state that does not match its type. */
export function encodePredicates(state: object): Predicates {
  try {
    return Object.fromEntries('role' in state ? ofRaft(state as RaftFields) : ofOthers(state));
  } catch {
    return {};
  }
}

/** Returns the changes between two states of a node, without those that a reader expects anyway. */
export function changedPredicates(earlier: object | undefined, later: object): Predicates {
  const [before, after] = [encodePredicates(earlier ?? later), encodePredicates(later)];
  const hasNewRole = before.role !== after.role;
  const isExpected = (topic: string): boolean => {
    if (hasNewRole && topic.includes('Index[')) return true;
    if (topic === 'leader' && (hasNewRole || before.leader === undefined)) return true;
    const { role, votedFor, me } = later as Partial<RaftFields>;
    if (hasNewRole && topic === 'vote') return votedFor === null || votedFor === me || role?.kind !== 'follower';
    return after[topic] === before[topic];
  };
  const changes = Object.fromEntries(Object.entries(after).filter(([topic]) => !isExpected(topic)));
  if (changes.vote === undefined) return changes;
  // Wrong code can set `votedFor` and still refuse the vote.
  const { votedFor: value } = later as RaftFields;
  return {
    ...changes,
    vote: value === null ? phrase('has-lost-vote') : phrase('has-value', { name: 'votedFor', value }),
  };
}

/** Returns, for example, `is a follower in term 5, has voted for n2 and has an empty log`. */
export function joinPredicates(predicates: readonly string[]): string {
  const parts =
    predicates.length > 5
      ? [...predicates.slice(0, 3), phrase('so-on', { count: predicates.length - 3 })]
      : [...predicates];
  const last = parts.pop() ?? '';
  return parts.length === 0 ? last : phrase('and', { first: parts.join(phrase('comma')), last });
}

function* ofRaft(state: RaftFields): Generator<[string, string]> {
  const { currentTerm: term, votedFor, role, commitIndex, snapshot } = state;
  yield ['role', phrase(`is-${role.kind}`, { term })];
  yield ['vote', votedFor === null ? phrase('has-no-vote') : phrase('has-vote', { node: votedFor })];
  if (role.leader) yield ['leader', phrase('has-value', { name: 'role.leader', value: role.leader })];
  if (snapshot) yield ['snapshot', phrase('has-snapshot', { index: snapshot.lastIndex })];
  yield ['log', ofLog(state)];
  yield ['commitIndex', phrase('has-value', { name: 'commitIndex', value: commitIndex })];
  const members = currentMembers(state);
  if (members) {
    const [voters, learners] = [members.voters.join(', '), members.learners.join(', ')];
    yield ['members', learners ? phrase('has-learners', { voters, learners }) : phrase('has-voters', { voters })];
  }
  for (const field of ['matchIndex', 'nextIndex'] as const)
    for (const [peer, value] of Object.entries(role[field] ?? {}))
      yield [`${field}[${peer}]`, phrase('has-value', { name: `${field}[${peer}]`, value })];
}

/** A longer list of terms is too hard to read. */
const maxTerms = 10;

function ofLog({ log, snapshot }: RaftFields): string {
  const [first, last] = [(snapshot?.lastIndex ?? 0) + 1, log.length];
  if (last < first) return phrase(snapshot ? 'has-no-later-entries' : 'has-empty-log');
  if (!snapshot && last <= maxTerms) return phrase('has-log', { terms: `[${formatTerms(log)}]` });
  return phrase('has-long-log', { last, term: String(log.at(-1)?.term) });
}

function* ofOthers({ members = {}, entries = {}, values = {}, me }: OtherFields): Generator<[string, string]> {
  for (const [member, { status, incarnation }] of Object.entries(members))
    yield [`member ${member}`, phrase(member === me ? 'sees-itself' : 'sees-member', { member, status, incarnation })];
  for (const [key, { value, time, writer }] of Object.entries(entries))
    yield [
      `key ${key}`,
      phrase(writer === me ? 'stores-own' : 'stores-version', { pair: pair({ key, value }), time, writer }),
    ];
  for (const [key, value] of Object.entries(values))
    yield [`key ${key}`, phrase('stores', { pair: pair({ key, value }) })];
}
