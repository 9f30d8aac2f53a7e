/** Tests whose votes a node of a real cluster counts, with the reference solutions. */
import { Turn } from '@weekend/protocol';
import type { Entry, Raft } from '@weekend/raft';
import { deployStages } from '@weekend/raft/deploy';
import { expect, test } from 'vitest';
import { loadSoftware } from '../../src/simulation/load-software.ts';
import { referenceLineup } from '../../src/simulation/reference-lineup.ts';

const { stages } = await loadSoftware(referenceLineup);

test('a removed candidate needs a majority of the voters without its own vote', () => {
  const [node, world] = [deployStages(stages), new Turn<Raft>(0, () => 0)];
  const removal: Entry = {
    term: 1,
    command: { kind: 'no-op', members: { version: 1, voters: ['n2', 'n3'], learners: [] } },
  };
  const state = node.start('n1', ['n2', 'n3'], { currentTerm: 1, log: [removal] }, world);
  node.onTimer(state, 'election', world);
  const roles = ['n2', 'n2', 'n4', 'n3'].map((voter) => {
    node.onMessage(state, voter, { kind: 'RequestVoteReply', term: 2, voteGranted: true }, world);
    return state.role.kind;
  });
  expect(roles).toEqual(['candidate', 'candidate', 'candidate', 'leader']);
});
