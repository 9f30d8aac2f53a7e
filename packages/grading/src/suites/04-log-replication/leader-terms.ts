/**
 * Generates a random but possible history of a cluster: the leader and log of each term, and the committed entries.
 * Each leader has everything that was committed before its term, and perhaps some uncommitted entries (§5.4).
 */
import type { Address } from '@weekend/protocol';
import type { Entry, Index, Term } from '@weekend/raft';
import type { Random } from '@weekend/simulator';
import { entry } from './entries.ts';

export interface LeaderTerm {
  term: Term;
  leader: Address;
  /** The leader's log at the end of its term. */
  log: readonly Entry[];
  /** The index of the last committed entry at the beginning and at the end of this leader's term. */
  committed: { before: Index; after: Index };
}

export function randomLeaderTerms(random: Random, leaders: readonly Address[], count: number): LeaderTerm[] {
  const reigns: LeaderTerm[] = [];
  let term = 0;
  for (let i = 0; i < count; i++) {
    term += random.between(1, 3);
    reigns.push(nextReign(reigns, random, term, random.pick(leaders)));
  }
  return reigns;
}

function nextReign(earlier: readonly LeaderTerm[], random: Random, term: Term, leader: Address): LeaderTerm {
  const before = earlier.at(-1)?.committed.after ?? 0;
  const settled = earlier.findLast(({ committed }) => committed.after === before)?.log.slice(0, before) ?? [];
  const electable = earlier.map(({ log }) => log).filter((log) => beginsWith(log, settled));
  const base = electable.length > 0 ? random.pick(electable) : settled;
  const kept = base.slice(0, random.between(before, base.length));
  const own = Array.from({ length: random.below(5) }, (_, i) => entry(kept.length + i + 1, term));
  const log = [...kept, ...own];
  const commits = own.length > 0 && random.happens(0.6);
  const after = commits ? random.between(kept.length + 1, log.length) : before;
  return { term, leader, log, committed: { before, after } };
}

const beginsWith = (log: readonly Entry[], start: readonly Entry[]): boolean =>
  log.length >= start.length && start.every(({ term }, i) => log[i]?.term === term);
