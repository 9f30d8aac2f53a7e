/** Explores a follower and a leader's messages to it: the snapshot and the entries after it, in every order. */
import type { Entry, Index, Message, Raft, Snapshots } from '@weekend/raft';
import { type ExploredRule, everyOrder, searchOnly } from '../../exhaustive.ts';
import type { RuleViolation } from '../../suite.ts';
import { findWrongReply, findWrongState } from './check-node.ts';
import { describeStep } from './describe-step.ts';
import { formatSteps } from './format-steps.ts';
import { appendEntries, history, partsOfSnapshot, term } from './history.ts';
import { snapshotNode } from './test-nodes.ts';

interface Past {
  /** The highest entry that n1 has known to be committed. */
  committed: Index;
}

export const anyOrder = (stage: Snapshots): RuleViolation | undefined =>
  explore(stage, history.slice(0, 10)) ?? explore(stage, history.slice(0, 3));

function explore(stage: Snapshots, log: readonly Entry[]): RuleViolation | undefined {
  const isRight: ExploredRule<Raft, Past> = {
    name: 'Figure 3; Figure 13, InstallSnapshot RPC, receiver',
    check({ state, sends }, past) {
      if (!state) return undefined;
      // A committed entry stays committed, even if the node's `commitIndex` decreases.
      past.committed = Math.max(past.committed, state.commitIndex);
      return findWrongState(state, past.committed) ?? findWrongReply(state, sends);
    },
  };
  const node = snapshotNode(stage);
  return everyOrder<Raft, Past>(
    {
      budget: searchOnly,
      past: { committed: 0 },
      nodes: { n1: node, n2: node },
      start: {
        nodes: {
          n1: { down: true, saved: { currentTerm: term, votedFor: null, log: [...log] } },
          n2: { down: true, saved: { currentTerm: term + 1 } },
        },
        packets: onTheirWay.map((message) => ({ from: 'n2', to: 'n1', message })),
      },
      within: ({ me, currentTerm }) => me === 'n1' && currentTerm === term,
      invariants: [isRight],
    },
    formatSteps(describeStep),
  );
}

const onTheirWay: readonly Message[] = [...partsOfSnapshot(5), appendEntries(3, 7, 6), appendEntries(7, 9, 9)];
