/** Clients that send random requests. They share few addresses, keys, values and numbers, so that different requests look similar. */
import type { Address } from '@weekend/protocol';
import { type Index, type Read, type RequestId, type Term, termAt, type Write } from '@weekend/raft';
import type { Random } from '@weekend/simulator';
import { get, isSameId, put, remove } from '../client-requests.ts';
import type { Cluster } from '../cluster.ts';
import type { ClientRequest } from '../sent-requests.ts';

/** What a stage can handle besides writes and stale reads. */
export type Ability = 'retries' | 'reads' | 'step-downs';

/** One arrival of a request at a node. */
export interface Attempt {
  request: ClientRequest;
  /** The number of replies that the request had before. */
  earlierReplies: number;
  /** The term in which the node must not refuse the request, because it was the leader and ready. */
  servingTerm: Term | undefined;
  /** A read must see the entries up to this index. */
  visible: Index;
  /** No later entry was committed when the read got its value. */
  committed?: Index;
  /** False if the node has crashed, or if the session has sent its next write. */
  needsReply: boolean;
}

const keys: readonly string[] = ['x', 'x', 'y'];

export class RandomClients {
  readonly attempts: Attempt[] = [];
  readonly #cluster: Cluster;
  readonly #random: Random;
  readonly #abilities: readonly Ability[];
  #committed: Index = 0;

  constructor(cluster: Cluster, random: Random, abilities: readonly Ability[]) {
    this.#cluster = cluster;
    this.#random = random;
    this.#abilities = abilities;
  }

  /** Sends some requests to a node. The last ones may still wait afterwards. */
  send(node: Address): void {
    const random = this.#random;
    // Only the last step requires that a follower replies to these reads.
    const canRead = this.#abilities.includes(this.#cluster.leads(node) ? 'reads' : 'step-downs');
    for (let left = random.between(1, 5); left > 0; left--) {
      const mode = canRead ? random.pick(['consistent', 'consistent', 'default', 'stale'] as const) : 'stale';
      if (random.happens(canRead ? 0.35 : 0.1)) this.#sendWithoutSession(node, get(random.pick(keys), mode));
      else if (random.happens(0.35)) this.#sendWithoutSession(node, this.#chooseWrite());
      else this.#sendInSession(node, random.pick(['s1', 's2']));
      this.#cluster.passes(random.pick([0, 0, 0, 1, 1, 2]));
    }
  }

  readAll(node: Address): void {
    for (const key of new Set(keys)) this.#sendWithoutSession(node, get(key, 'stale'));
  }

  /** Expects no further replies from a node. Call it before the node crashes. */
  giveUpOn(node: Address): void {
    this.#recordCommits();
    for (const attempt of this.attempts) if (attempt.request.node === node) attempt.needsReply = false;
  }

  #recordCommits(): void {
    for (const node of this.#cluster.sim.nodes)
      this.#committed = Math.max(this.#committed, this.#cluster.state(node).commitIndex);
    for (const attempt of this.attempts)
      if (attempt.request.answers.some(({ kind }) => kind === 'read')) attempt.committed ??= this.#committed;
  }

  #chooseWrite(): Write {
    const key = this.#random.pick(keys);
    return this.#random.happens(0.3) ? remove(key) : put(key, this.#random.pick(['a', 'b', '']));
  }

  #sendWithoutSession(node: Address, ask: Read | Write): void {
    const client = node.replace('n', this.#random.pick(['a', 'a', 'b']));
    const earlier = this.attempts.filter(({ request }) => request.client === client && request.id.session === null);
    this.#deliver(node, ask, { session: null, seq: earlier.length + 1 }, client);
  }

  /** Sends the next write of a session, a retry of its last write, or a late copy of an older one. */
  #sendInSession(node: Address, session: string): void {
    // As in a real cluster, each node receives the requests of many sessions from one address.
    const client = node.replace('n', 'a');
    const own = this.attempts.filter(({ request }) => request.id.session === session);
    const last = own.at(-1)?.request;
    const isDone = own.some(({ request }) => request.id.seq === last?.id.seq && confirmedIndex(request) > 0);
    const canRetry = this.#abilities.includes('retries');
    if (!last || (isDone && !(canRetry && this.#random.happens(0.5)))) {
      for (const attempt of own) retire(attempt);
      this.#deliver(node, this.#chooseWrite(), { session, seq: (last?.id.seq ?? 0) + 1 }, client);
    } else if (canRetry) {
      const { ask, id } = this.#random.happens(0.5) ? last : this.#random.pick(own).request;
      if (id.seq < last.id.seq) this.#cluster.ask(node, ask, id, client);
      else this.#deliver(node, ask, id, client);
    }
  }

  #deliver(node: Address, ask: Read | Write, id: RequestId, client: Address): void {
    const { currentTerm, log, commitIndex } = this.#cluster.state(node);
    const isReady = this.#cluster.leads(node) && (!('mode' in ask) || termAt(log, commitIndex) === currentTerm);
    const same = this.attempts.find(({ request }) => request.client === client && isSameId(request.id, id))?.request;
    const before = {
      earlierReplies: same?.answers.length ?? 0,
      servingTerm: isReady ? currentTerm : undefined,
      visible: 'mode' in ask ? this.#visibleIndex(node, ask) : 0,
    };
    if (same) this.#cluster.askAgain(same, node);
    this.attempts.push({ ...before, request: same ?? this.#cluster.ask(node, ask, id, client), needsReply: true });
    this.#recordCommits();
  }

  #visibleIndex(node: Address, { mode }: Read): Index {
    const { lastApplied, currentTerm } = this.#cluster.state(node);
    const isReplaced = this.#cluster.sim.nodes.some((other) => this.#cluster.state(other).currentTerm > currentTerm);
    // A replaced leader can still have its lease.
    if (mode === 'stale' || (mode === 'default' && isReplaced)) return lastApplied;
    return Math.max(lastApplied, ...this.attempts.map(({ request }) => confirmedIndex(request)));
  }
}

/** Returns the index at which a write was confirmed, or 0. */
const confirmedIndex = ({ answers }: ClientRequest): Index =>
  answers.find((each) => each.kind === 'written')?.index ?? 0;

/** Ignores all later replies, because the task accepts any reply to an old `seq`. */
function retire(attempt: Attempt): void {
  attempt.request = { ...attempt.request, answers: [...attempt.request.answers] };
  attempt.needsReply = false;
}
