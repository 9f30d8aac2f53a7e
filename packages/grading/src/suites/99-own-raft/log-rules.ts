/**
 * Checks Raft's rules about leaders and logs (Figure 3), only by the Views of the nodes. A crashed node counts with its last View.
 * A View has no terms of entries and no entries of the design's own, so a position counts only requests.
 */
import type { Address, Call, Shape } from '@weekend/protocol';
import type { Request, View } from '../../../../../solutions/99-own-raft/own-raft.ts';
import type { CheckFailed } from '../../check.ts';
import { failure } from './check.ts';
import { nameRequest } from './notation.ts';
import type { Loss } from './texts/mistakes.en.ts';

/** The first commit of a request. `isOld`: its node committed no request of its own term with it, as in Figure 8. */
type Commit = { request: Request; node: Address; term: number; isOld: boolean };

export class LogRules {
  readonly views = new Map<Address, View>();
  readonly commits: Commit[] = [];
  readonly leaders = new Map<number, Address>();
  /** Hints name the latest loss, because it can break a rule much later. */
  loss: Loss | null = null;
  hasSnapshot = false;
  /** The highest term in which a node has sent a message to a peer. */
  readonly #announcedTerms = new Map<Address, number>();
  /** For each term, a node that restarted in it. */
  readonly #restarts = new Map<number, Address>();
  /** The term in which each request first was in a log. */
  readonly #firstTerms = new Map<Request, number>();
  /** A `compacted` that does not begin at 0 fails only step 10. The other steps ignore it. */
  #trustsCompacted = true;

  /**
   * Puts back the requests that a snapshot has replaced, so that each rule sees a whole log. Returns nothing if too few are known.
   * A node can commit a request and replace it in one event. The request then comes from its leader's log, and counts as a commit.
   */
  restore(node: Address, view: View): View | undefined {
    const { compacted = 0 } = view;
    if (this.views.size === 0) this.#trustsCompacted = compacted === 0;
    if (compacted === 0 || !this.#trustsCompacted) return view;
    this.hasSnapshot = true;
    const later = this.views.get(this.leaders.get(view.term) ?? node)?.log.slice(this.commits.length) ?? [];
    const replaced = [...this.commits.map(({ request }) => request), ...later].slice(0, compacted);
    if (replaced.length !== compacted) return undefined;
    return { ...view, log: [...replaced, ...view.log], committed: [...replaced, ...view.committed] };
  }

  check(node: Address, view: View, call: Call<Shape>, sendsToPeer: boolean): CheckFailed | undefined {
    const old = this.views.get(node);
    const { term, log } = view;
    const isRestart = call.kind === 'start' && old !== undefined;
    this.views.set(node, view);
    if (isRestart) this.#restarts.set(term, node);

    const announced = this.#announcedTerms.get(node) ?? term;
    if (term < announced) return failure('term-decreased', { node, before: announced, term, isRestart });
    if (sendsToPeer) this.#announcedTerms.set(node, term);
    if (!old) return undefined;
    if (old.isLeader && view.isLeader && old.term !== term) return failure('leads-newer-term', { node, term });

    const keptEntries = countEqual(old.log, log);
    for (const request of log.slice(keptEntries))
      if (!this.#firstTerms.has(request)) this.#firstTerms.set(request, term);
    return (
      (view.isLeader && !old.isLeader ? this.#checkElection(node, view) : undefined) ??
      (keptEntries < old.log.length ? this.#checkDeletion(node, view, call, old) : undefined) ??
      this.#checkCommits(node, view) ??
      this.#checkCompleteness(node, view)
    );
  }

  #checkElection(node: Address, { term }: View): CheckFailed | undefined {
    const voters = this.#findNodes((view) => view.term >= term);
    if (!voters.isMajority) return failure('leader-without-majority', { node, term, ...voters.values });

    const other = this.leaders.get(term) ?? node;
    this.leaders.set(term, other);
    if (other === node) return undefined;
    return failure('two-leaders', { node, other, term, restarted: this.#restarts.get(term) ?? '' });
  }

  /** A single node of a correct Raft can lose a committed request, so only the majority counts. */
  #checkDeletion(node: Address, { term, log }: View, call: Call<Shape>, old: View): CheckFailed | undefined {
    const isFromLeader = call.kind === 'message' && call.from === this.leaders.get(term);
    const kept = countEqual(old.log, log);
    if (isFromLeader && this.views.get(call.from)?.log[kept] === old.log[kept]) this.loss = { node, isRestart: false };
    if (call.kind === 'start') this.loss = { node, isRestart: true };

    for (const [i, { request, node: other }] of this.commits.entries()) {
      const holders = log[i] === request ? undefined : this.#findNodes((view) => view.log[i] === request);
      if (!holders || holders.isMajority) continue;

      const cause = call.kind === 'start' ? 'restart' : isFromLeader ? 'leader' : 'other';
      return failure('commit-lost', { node, other, request: nameRequest(request), cause, ...holders.values });
    }
    return undefined;
  }

  #checkCommits(node: Address, { term, isLeader, log, committed }: View): CheckFailed | undefined {
    for (let i = 0; i < committed.length; i++) {
      const request = committed[i] as Request;
      const first = this.commits[i];
      if (first?.request === request && log[i] === request) continue;

      const place = { node, position: i + 1, request: nameRequest(request), isLeader, loss: this.loss };
      if (first && first.request !== request)
        return failure('commits-differ', { ...place, other: first.node, earlier: nameRequest(first.request) });
      if (log[i] !== request) return failure('committed-not-in-log', place);
      const holders = this.#findNodes((view) => view.log[i] === request);
      if (!holders.isMajority) return failure('commit-without-majority', { ...place, ...holders.values });
      this.commits.push({ request, node, term, isOld: this.#firstTerms.get(committed.at(-1) as Request) !== term });
    }
    return undefined;
  }

  #checkCompleteness(node: Address, { term, isLeader, log }: View): CheckFailed | undefined {
    const missing = isLeader && this.commits.find((commit, i) => commit.term <= term && commit.request !== log[i]);
    if (!missing) return undefined;
    const { request, node: other, isOld } = missing;
    return failure('leader-without-commit', { node, term, request: nameRequest(request), other, isOld });
  }

  #findNodes(isWanted: (view: View) => boolean): { isMajority: boolean; values: { nodes: string; size: number } } {
    const { size } = this.views;
    const nodes = [...this.views].filter(([, view]) => isWanted(view)).map(([node]) => node);
    return { isMajority: 2 * nodes.length > size, values: { nodes: nodes.join(', ') || '-', size } };
  }
}

/** Returns the length of the common beginning. */
function countEqual(one: readonly Request[], other: readonly Request[]): number {
  let count = 0;
  while (count < one.length && one[count] === other[count]) count++;
  return count;
}
