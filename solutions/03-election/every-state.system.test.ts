/** Explores every state of three nodes up to term 2, with one crash. The suite searches fewer states, to stay quick. */
import { type ExploreOptions, explore } from '@weekend/explorer';
import {
  type Election,
  electionSafety,
  emptyKeyValueStore,
  heartbeatOnlyReplication,
  noPast,
  type Past,
  type Raft,
  raftNode,
} from '@weekend/raft';
import { expect, test } from 'vitest';
import { election } from './election.ts';

function optionsFor(stage: Election): ExploreOptions<Raft, Past> {
  const node = raftNode({ election: stage, replication: heartbeatOnlyReplication, keyValue: emptyKeyValueStore });
  return {
    nodes: { n1: node, n2: node, n3: node },
    crashes: 1,
    within: ({ currentTerm }) => currentTerm <= 2,
    past: noPast(),
    invariants: [
      {
        name: electionSafety.name,
        check({ state }, past) {
          const violation = state && electionSafety.check(state, [], past);
          // The invariant's notes would make equal states look different.
          past.looked = {};
          return violation;
        },
      },
    ],
  };
}

test('the reference never elects two leaders in one term', () => {
  expect(explore(optionsFor(election))).toMatchObject({ kind: 'exhausted', states: 74_394 });
});

test.each([
  'one-vote-a-term/votes-for-whoever-asks',
  'survives-crashes/forgets-its-vote-in-a-crash',
  'majority/counts-votes-of-older-terms',
])('the same search finds the two leaders of %s', async (name) => {
  const mutant = await import(`./mutants/${name}.ts`);
  expect(explore(optionsFor(mutant.election))).toMatchObject({ kind: 'violated', rule: electionSafety.name });
});
