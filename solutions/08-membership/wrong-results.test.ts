/** A result of the wrong type fails a milestone only if the node cannot work with it. */
import { defaultRandomOptions, type Milestone, runMilestoneSafely } from '@weekend/grading/milestones';
import { loadSuite } from '@weekend/grading/suites';
import { membersAt, type State } from '@weekend/raft';
import { expect, test } from 'vitest';
import { membership } from './membership.ts';

const { milestones } = await loadSuite('membership');

function grade(id: string, handlers: object): ReturnType<typeof runMilestoneSafely> {
  const milestone = milestones.find((each) => each.id === id) as Milestone<object>;
  return runMilestoneSafely(milestone, { ...membership, ...handlers }, { ...defaultRandomOptions, seeds: 1 });
}

const onlyVoters = { members: (state: State) => ({ voters: membersAt(state).members.voters }) };

test('members without learners pass until the node needs the learners', async () => {
  expect(await grade('current-members', onlyVoters)).toMatchObject({ kind: 'passed' });
  expect(await grade('learners-first', onlyVoters)).toMatchObject({
    broken: { mistake: { id: 'wrong-result-type', values: { handler: 'members' } } },
  });
});

test('an error in a handler keeps its report after a wrong result', async () => {
  const onChangeMembers = (): never => {
    throw new TypeError('own');
  };
  expect(await grade('one-at-a-time', { ...onlyVoters, onChangeMembers })).toMatchObject({ kind: 'threw' });
});
