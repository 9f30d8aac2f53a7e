/**
 * Dissertation §4.1, §4.2.1: one leader receives random requests to change the members, between writes, replies,
 * crashes and elections. After each event, the members must be those that the rules allow.
 */

import type { Address } from '@weekend/protocol';
import { type Index, type Members, membersAt, type State, termAt } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import type { RandomScenario } from '../../scenario.ts';
import type { RandomOptions } from '../../suite.ts';
import { randomScenarios } from '../raft/random-runs.ts';
import { check } from './check.ts';
import {
  acknowledge,
  always,
  append,
  change,
  commitAll,
  latest,
  lead,
  logOf,
  members,
  type Node,
  type StartNode,
  write,
} from './test-nodes.ts';

/** `own-term`: requests also arrive before an entry of the leader's term is committed. `learners`: learners reply. */
export type Focus = 'requests' | 'own-term' | 'learners';

/** One name contains another: n20 and n2. */
const names = ['n1', 'n20', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8'];

export const randomChanges = (options: RandomOptions, focus: Focus): RandomScenario<StartNode>[] =>
  randomScenarios(options, { label: 'event', seedsPerRun: 4, events: 30 }, (start, randoms, { seed }) => {
    const random = new Random(seed, 'members');
    const voters = names.slice(0, 1 + (seed % 7));
    const learners = names.slice(voters.length, voters.length + (random.happens(0.5) ? 0 : random.between(1, 2)));
    const log = logOf([1, 1, 1], { 2: members(random.between(1, 10), voters, learners) });
    // A snapshot of the leader's own term tests the rule of `own-term-first`.
    const compacted = [2, 0, focus === 'requests' ? 2 : always, 0][seed % 4];
    const node = lead(start(log, 'n1', compacted));
    if (random.happens(0.7)) commitAll(node);
    // A crash resets `commitIndex`, but the entries stay committed.
    let committed = 0;
    for (const each of randoms) {
      committed = Math.max(committed, node.state.commitIndex);
      happens(node, each, focus, committed);
    }
  });

function happens(node: Node, random: Random, focus: Focus, committed: Index): void {
  const { learners } = latest(node);
  const dice = random.below(100);
  if (dice < 40) randomRequest(node, random, focus);
  else if (dice < 60) commitAll(node);
  else if (dice < 70) write(node);
  else if (dice < 75) acknowledge(node, node.state.peers.slice(0, 1), random.between(2, node.state.log.length));
  else if (dice < 80) loseLeadership(node, random, committed);
  else if (dice < 83) {
    node.crashes();
    lead(node);
  } else if (focus === 'learners' && learners.length > 0) catchUp(node, random.pick(learners));
  else commitAll(node);
}

function randomRequest(node: Node, random: Random, focus: Focus): void {
  const { voters, version } = latest(node);
  const what = random.pick(['add', 'remove'] as const);
  const member = random.pick(names);
  const read = random.happens(0.8) ? version : random.between(0, version);
  // n1 leads in all these runs, so it is only asked to remove itself if it must refuse.
  if (what === 'remove' && member === 'n1' && voters.length > 1) return;
  if (findObstacle(node.state) === 'own-term-missing' && focus === 'requests') return;
  requestChange(node, { change: what, member }, read);
}

/** Another voter leads for a moment and overwrites all entries that are not committed. Then n1 leads again. */
function loseLeadership(node: Node, random: Random, committed: Index): void {
  const others = membersAt(node.state, committed).members.voters.filter((voter) => voter !== node.me);
  if (others.length === 0) return;
  const term = node.state.currentTerm + 1;
  append(node, random.pick(others), term, committed, logOf([term]), committed);
  lead(node);
}

/** Lets a learner store the whole log, and checks whether the leader promotes it. */
export function catchUp(node: Node, member: Address): void {
  const before = latest(node);
  const reason = findObstacle(node.state);
  node.fires('heartbeat');
  const served = node.sent.map(({ to }) => to);
  const missing = before.learners.find((learner) => !served.includes(learner));
  check(reason !== undefined || missing === undefined, 'not-sent', { node: node.me, member: missing ?? '' });
  const isComplete = node.state.commitIndex === node.state.log.length;
  acknowledge(node, [member]);
  if (reason) {
    checkUnchanged(node, before, reason, member);
    return;
  }
  for (let round = 0; isComplete && round < 10 && latest(node).version === before.version; round++) {
    node.fires('heartbeat');
    acknowledge(node, [member]);
  }
  const after = latest(node);
  if (after.version === before.version && !isComplete) return;
  check(after.voters.includes(member) && !after.learners.includes(member), 'never-votes', { node: node.me, member });
  checkChange('add', member, before, after);
}

interface Request {
  change: 'add' | 'remove';
  member: Address;
}

/** Sends a request, and checks whether the leader accepts it. `read`: the version that the client has read. */
export function requestChange(node: Node, request: Request, read: number): void {
  const { change: what, member } = request;
  const { me, state } = node;
  const before = latest(node);
  const { version } = before;
  const obstacle = findObstacle(state);
  const { length } = state.log;
  const mayWait = state.commitIndex < length || (what === 'add' && before.learners.length > 0);
  const isMember = [...before.voters, ...before.learners].includes(member);
  const after = change(node, what, member, read);
  if (isMember === (what === 'add')) check(state.log.length === length, 'needless-change', { node: me, ...request });
  else if (what === 'remove' && before.voters.join() === member)
    check(after.voters.includes('n1'), 'last-voter-removed', { node: me });
  else if (obstacle) checkUnchanged(node, before, obstacle, member);
  else if (read !== version)
    check(after.version === version, 'outdated-change', { node: me, ...request, read, version });
  else if (after.version !== version || !mayWait) checkChange(what, member, before, after);
}

type Obstacle = 'second-change' | 'own-term-missing';

/** Returns the rule that does not allow this leader to change the members now. */
function findObstacle(state: State): Obstacle | undefined {
  if (membersAt(state).index > state.commitIndex) return 'second-change';
  return termAt(state.log, state.commitIndex) === state.currentTerm ? undefined : 'own-term-missing';
}

function checkUnchanged(node: Node, { version }: Members, reason: Obstacle, member: Address): void {
  const isSame = latest(node).version === version;
  if (reason === 'second-change') check(isSame, reason, { node: node.me, member });
  else check(isSame, reason, { node: node.me, term: node.state.currentTerm });
}

/** Checks that a leader has added or removed exactly one node, as requested. */
function checkChange(what: 'add' | 'remove', member: string, before: Members, after: Members): void {
  const all = ({ voters, learners }: Members) => [...voters, ...learners];
  const isMember = all(after).includes(member);
  check(isMember === (what === 'add'), 'not-changed', { node: 'n1', change: what, member });
  const roles = ({ voters, learners }: Members, node: string): string =>
    [voters, learners].map((nodes) => nodes.filter((each) => each === node).length).join();
  const nodes = [...new Set([...all(before), ...all(after)])];
  const others = nodes.filter((each) => each !== member && roles(before, each) !== roles(after, each));
  const areLearners = others.every((each) => !before.voters.includes(each) && !after.voters.includes(each));
  check(others.length === 0, 'others-changed', { node: 'n1', member, others, areLearners });
  const expected = before.version + 1;
  check(after.version === expected, 'wrong-version', { node: 'n1', found: after.version ?? null, expected });
}
