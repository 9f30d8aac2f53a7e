/** Explores three nodes with every loss, repetition and delay of messages, every timer, and a crash at any point. */

import { type Election, electionSafety, noPast, type Past, type Raft, type Term } from '@weekend/raft';
import { type ExploredRule, everyOrder } from '../exhaustive.ts';
import { formatElectionRun } from '../raft/format-run.ts';
import { names } from '../raft/messages.ts';
import { property } from '../raft/properties.ts';
import type { RuleViolation } from '../suite.ts';
import { electionRestriction } from './invariants.ts';
import { electionNode, logOf } from './node.ts';

const nodes = names(3);

/** Explores one term, beginning with the start of the nodes. */
export const oneTerm = (stage: Election): RuleViolation | undefined =>
  everyOrder<Raft, Past>({ ...among(stage), within: upTo(1), crashes: 1, invariants: [safety] }, formatElectionRun);

/**
 * One node has more entries. The two others have fewer, but their last entry has a newer term, so their logs are more up to
 * date (§5.4.1).
 */
export const byLogs = (stage: Election): RuleViolation | undefined => {
  const logs: Record<string, Term[]> = { n1: [1, 1, 1], n2: [1, 2], n3: [1, 2] };
  const saved = (node: string) => ({ currentTerm: 2, votedFor: null, log: logOf(logs[node] as Term[]) });
  const start = { nodes: Object.fromEntries(nodes.map((node) => [node, { saved: saved(node) }])) };
  return everyOrder<Raft, Past>(
    { ...among(stage), start, within: upTo(3), invariants: [safety, restriction] },
    formatElectionRun,
  );
};

const among = (stage: Election) => ({
  nodes: Object.fromEntries(nodes.map((node) => [node, electionNode(stage)])),
  past: noPast(),
});

const upTo =
  (term: Term) =>
  ({ currentTerm }: Raft['State']): boolean =>
    currentTerm <= term;

const safety = property(electionSafety);

const restriction: ExploredRule<Raft, Past> = {
  name: 'Election restriction (§5.4.1)',
  check: ({ state, others }) => state && electionRestriction(state, () => others),
};
