import { guidedStages } from '@weekend/grading/stages';
import { expect, test } from 'vitest';
import { isRaftStage } from '../game/stages.ts';
import { describePrevented, describeRule, purposeOf } from './purpose.ts';

test.for(guidedStages.filter(({ name }) => !isRaftStage(name)))(
  'each rule of $name says what it prevents',
  { tags: ['house-rules'] },
  (stage) => {
    for (const { id } of stage.milestones) {
      expect(describePrevented(stage.name, id, 'en'), id).toMatch(/^[^.]+\.$/);
      expect(describePrevented(stage.name, id, 'ja'), id).toMatch(/。$/);
    }
  },
);

test('a mistake that any handler can make does not get the harm of its milestone', () => {
  expect(describePrevented('gossip', 'refutation', 'en', 'not-deterministic')).toBeUndefined();
  const explain = (mistakeId: string) =>
    describeRule({ stage: 'election', milestone: 'newer-term', mistakeId }, 'safety', 'en');
  expect(explain('foreign-field')).toMatch(/^This rule is for safety/);
  expect(explain('not-follower')).toContain('ignores a newer term');
});

test('the sentence about votes also fits a vote in an older term', () => {
  expect(describePrevented('election', 'one-vote-a-term', 'en', 'vote-granted')).toMatch(/twice.*older term/);
});

test.each([
  ['log-replication', 'foreign-field', { name: 'votedFor' }],
  ['log-replication', 'election-data-changed', { field: 'vote' }],
  ['kv-store', 'not-deterministic', { field: 'state.kv.machine.sessions[0].usedAt' }],
])('in %s, %s with %j breaks a rule for safety', (stage, id, values) => {
  expect(purposeOf(stage, 'any', { id, values })).toBe('safety');
});

test('an outdated list breaks a rule for safety, but its index is a convention', () => {
  const purposeInLists = (id: string) => purposeOf('kv-store', 'lists-and-deletes', { id, values: {} });
  expect(['outdated-value', 'wrong-index'].map(purposeInLists)).toEqual(['safety', 'convention']);
});
