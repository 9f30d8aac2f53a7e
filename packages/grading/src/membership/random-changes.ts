/**
 * Dissertation §4.1, §4.2.1: one leader receives random requests to change the members, between writes, replies,
 * crashes and elections. After each event, the members must be those that the rules allow.
 */
import type { Address } from '@weekend/protocol';
import { type Members, membersAt, type State, termAt } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import type { RandomScenario } from '../scenario.ts';
import type { RandomOptions } from '../suite.ts';
import { check } from './check.ts';
import { checkChange } from './check-change.ts';
import {
  acknowledge,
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
const events = 30;

export const randomChanges = ({ seed, seeds }: RandomOptions, focus: Focus): RandomScenario<StartNode>[] =>
  Array.from({ length: Math.ceil(seeds / 4) }, (_, i) => ({
    seed: seed + i,
    events,
    act(start, part) {
      const random = new Random(seed + i, 'members');
      const voters = names.slice(0, 1 + ((seed + i) % 7));
      const learners = names.slice(voters.length, voters.length + (random.happens(0.5) ? 0 : random.between(1, 2)));
      const log = logOf([1, 1, 1], { 2: members(random.between(1, 10), voters, learners) });
      const node = lead(start(log, 'n1', (seed + i) % 2 === 0 ? 2 : 0));
      if (random.happens(0.7)) commitAll(node);
      const history = new History(node, focus);
      for (const event of part) history.continue(new Random(seed + i, `event ${event}`));
    },
  }));

class History {
  readonly #node: Node;
  readonly #focus: Focus;
  /** The highest index that was committed. A crash does not change it. */
  #committed = 0;

  constructor(node: Node, focus: Focus) {
    this.#node = node;
    this.#focus = focus;
  }

  continue(random: Random): void {
    const node = this.#node;
    this.#committed = Math.max(this.#committed, node.state.commitIndex);
    const { learners } = latest(node);
    const dice = random.below(100);
    if (dice < 40) this.#request(random);
    else if (dice < 60) commitAll(node);
    else if (dice < 70) write(node);
    else if (dice < 75) acknowledge(node, node.state.peers.slice(0, 1), random.between(2, node.state.log.length));
    else if (dice < 80) this.#loseLeadership(random);
    else if (dice < 83) this.#restart();
    else if (this.#focus === 'learners' && learners.length > 0) catchUp(node, random.pick(learners));
    else commitAll(node);
  }

  #request(random: Random): void {
    const { state } = this.#node;
    const { voters, version } = latest(this.#node);
    const what = random.pick(['add', 'remove'] as const);
    const member = random.pick(names);
    const read = random.happens(0.8) ? version : random.between(0, version);
    // n1 leads in all these runs, so it is only asked to remove itself if it must refuse.
    if (what === 'remove' && member === 'n1' && voters.length > 1) return;
    if (findObstacle(state) === 'own-term-missing' && this.#focus === 'requests') return;
    requestChange(this.#node, { change: what, member }, read);
  }

  /** Another voter leads for a moment and overwrites all entries that are not committed. Then n1 leads again. */
  #loseLeadership(random: Random): void {
    const node = this.#node;
    const { log, currentTerm } = node.state;
    const prev = this.#committed;
    const others = membersAt(node.state, prev).members.voters.filter((voter) => voter !== node.me);
    if (others.length === 0) return;
    const term = currentTerm + 1;
    node.hears(random.pick(others), {
      kind: 'AppendEntries',
      ...{ term, leaderId: others[0] as Address, prevLogIndex: prev, prevLogTerm: termAt(log, prev) ?? 0 },
      ...{ entries: logOf([term]), leaderCommit: prev },
    });
    lead(node);
  }

  #restart(): void {
    this.#node.crashes();
    lead(this.#node);
  }
}

/** Lets a learner store the whole log, and checks whether the leader promotes it. */
export function catchUp(node: Node, member: Address): void {
  const before = latest(node);
  const reason = findObstacle(node.state);
  node.fires('heartbeat');
  const served = node.sent.flatMap(({ to, message }) => (message.kind === 'AppendEntries' ? [to] : []));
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
