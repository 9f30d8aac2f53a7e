/** Explores three nodes with every loss, repetition and delay of messages, every timer, and a crash at any point. */

import type { ExploreOptions } from '@weekend/explorer';
import { type Election, electionSafety, noPast, type Past, type Raft, type Term } from '@weekend/raft';
import { type ExploredRule, everyOrder, searchOnly } from '../../exhaustive.ts';
import type { RuleViolation } from '../../suite.ts';
import { property } from '../raft/check.ts';
import { formatElectionRun } from '../raft/format-run.ts';
import { names } from '../raft/messages.ts';
import { electionRestriction } from './invariants.ts';
import { electionNode, logOf } from './node.ts';

type Rule = ExploredRule<Raft, Past>;
type Options = Partial<ExploreOptions<Raft, Past>>;

const nodes = names(3);

/** Explores one term, beginning with the start of the nodes. */
export const oneTerm = (stage: Election) => explore(stage, 1, [safety], { crashes: 1 });

/**
 * One node has more entries. The two others have fewer, but their last entry has a newer term, so their logs are more up to
 * date (§5.4.1).
 */
export const byLogs = (stage: Election): RuleViolation | undefined => {
  const logs: Record<string, Term[]> = { n1: [1, 1, 1], n2: [1, 2], n3: [1, 2] };
  const saved = (node: string) => ({ currentTerm: 2, votedFor: null, log: logOf(logs[node] as Term[]) });
  const start = { nodes: Object.fromEntries(nodes.map((node) => [node, { saved: saved(node) }])) };
  return explore(stage, 3, [safety, restriction], { start });
};

function explore(stage: Election, lastTerm: Term, invariants: Rule[], options: Options): RuleViolation | undefined {
  const protocols = Object.fromEntries(nodes.map((node) => [node, electionNode(stage)]));
  const within = ({ currentTerm }: Raft['State']) => currentTerm <= lastTerm;
  return everyOrder(
    { ...options, budget: searchOnly, nodes: protocols, past: noPast(), within, invariants },
    formatElectionRun,
  );
}

const safety = property(electionSafety);

const restriction: Rule = {
  name: 'Election restriction (§5.4.1)',
  check: ({ state, others }) => state && electionRestriction(state, () => others),
};
