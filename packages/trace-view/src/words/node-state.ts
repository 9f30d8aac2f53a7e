/** Puts a node's state into words: as short facts for diagrams, and as parts of a sentence, such as `has an empty log`. */
import { type NodeState, readNode } from '../state/read-node.ts';
import { pair, version } from './messages.ts';
import { formatTerms, phrase } from './templates.ts';

/** Encoded texts by topic, such as `role`, `vote`, `log` or `nextIndex[n2]`. */
export type Facts = Readonly<Record<string, string>>;

/** An empty text means that this form leaves the topic out. */
type Wording = readonly [topic: string, fact: string, predicate: string];

export const encodeFacts = (node: NodeState | undefined): Facts => encodeNode(node, 1);

export const encodePredicates = (state: object): Facts => encodeNode(readNode(state), 2);

/** Returns nothing for a state that does not match its type. */
function encodeNode(node: NodeState | undefined, form: 1 | 2): Facts {
  try {
    const wordings = node ? [...(node.role ? ofRaft(node, node.role) : ofOthers(node))] : [];
    return Object.fromEntries(wordings.filter((each) => each[form]).map((each) => [each[0], each[form]]));
  } catch {
    return {};
  }
}

/** Returns the changes between two states of a node, without those that a reader expects anyway. */
export function changedPredicates(earlier: object | undefined, later: object): Facts {
  const [before, after] = [encodePredicates(earlier ?? later), encodePredicates(later)];
  const { role, votedFor = null, me } = readNode(later) ?? {};
  const hasNewRole = before.role !== after.role;
  const isExpected = (topic: string): boolean => {
    if (hasNewRole && topic.includes('Index[')) return true;
    if (topic === 'leader' && (hasNewRole || before.leader === undefined)) return true;
    if (hasNewRole && topic === 'vote') return votedFor === null || votedFor === me || role !== 'follower';
    return after[topic] === before[topic];
  };
  const changes = Object.fromEntries(Object.entries(after).filter(([topic]) => !isExpected(topic)));
  if (changes.vote === undefined) return changes;
  // Wrong code can set `votedFor` and still refuse the vote.
  return {
    ...changes,
    vote: votedFor === null ? phrase('has-lost-vote') : hasValue('votedFor', votedFor),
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

const hasValue = (name: string, value: string | number): string => phrase('has-value', { name, value });

function* ofRaft(node: NodeState, role: NonNullable<NodeState['role']>): Generator<Wording> {
  const { term, votedFor, leader, log, commitIndex, snapshot, changedMembers } = node;
  yield ['role', phrase(role, { term }), phrase(`is-${role}`, { term })];
  if (votedFor === null) yield ['vote', phrase('no-vote'), phrase('has-no-vote')];
  else yield ['vote', phrase('voted-for', { node: votedFor }), phrase('has-vote', { node: votedFor })];
  if (leader) yield ['leader', phrase('follows', { node: leader }), hasValue('role.leader', leader)];
  const index = snapshot?.lastIndex ?? 0;
  if (snapshot) yield ['snapshot', phrase('snapshot', { index }), phrase('has-snapshot', { index })];
  yield [
    'log',
    log.length === 0 ? phrase('empty-log') : phrase('log', { terms: `[${formatTerms(log)}]` }),
    ofLog(node),
  ];
  yield ['commitIndex', `commitIndex ${commitIndex}`, hasValue('commitIndex', commitIndex)];
  // Before stage 08, the members in the log have no effect, and would contradict the events.
  if (changedMembers?.voters.every((voter) => voter === node.me || node.peers.includes(voter))) {
    for (const group of ['voters', 'learners'] as const)
      if (changedMembers[group].length > 0)
        yield [group, phrase(group, { nodes: changedMembers[group].join(' ') }), ''];
    const [voters, learners] = [changedMembers.voters.join(', '), changedMembers.learners.join(', ')];
    yield ['members', '', learners ? phrase('has-learners', { voters, learners }) : phrase('has-voters', { voters })];
  }
  for (const [name, value] of Object.entries(node.indexes)) yield [name, `${name} ${value}`, hasValue(name, value)];
}

/** A longer list of terms is too hard to read. */
const maxTerms = 10;

function ofLog({ log, snapshot }: NodeState): string {
  const [first, last] = [(snapshot?.lastIndex ?? 0) + 1, log.length];
  if (last < first) return phrase(snapshot ? 'has-no-later-entries' : 'has-empty-log');
  if (!snapshot && last <= maxTerms) return phrase('has-log', { terms: `[${formatTerms(log)}]` });
  return phrase('has-long-log', { last, term: String(log.at(-1)?.term) });
}

function* ofOthers({ members, versions, values, me, changedFields }: NodeState): Generator<Wording> {
  if (changedFields) yield ['fields', changedFields, phrase('has-fields', { fields: changedFields })];
  for (const [member, { status, incarnation }] of Object.entries(members)) {
    const item = { member, status, incarnation };
    yield [`member ${member}`, phrase('member', item), phrase(member === me ? 'sees-itself' : 'sees-member', item)];
  }
  for (const [key, { value, time, writer }] of Object.entries(versions)) {
    const stores = phrase(writer === me ? 'stores-own' : 'stores-version', {
      pair: pair({ key, value }),
      time,
      writer,
    });
    yield [`key ${key}`, version(key, { value, time, writer }), stores];
  }
  for (const [key, value] of Object.entries(values))
    yield [`key ${key}`, pair({ key, value }), phrase('stores', { pair: pair({ key, value }) })];
}
