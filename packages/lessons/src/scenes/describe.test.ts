/** Tests that a caption leaves the rule of "Your cases" to the student. */
import { expect, test } from 'vitest';
import { describeGoal, describeScene, type PlayedScene } from './describe.ts';

const played = (milestone: string, outcome: string): PlayedScene => ({
  milestone,
  outcome,
  standIns: [],
  usesOtherStages: false,
});

test.for([
  ['election', 'up-to-date-log', /last entry|最後のエントリ/],
  ['log-replication', 'commits-by-majority', /majority|term|過半数|ターム/],
  ['kv-store', 'exactly-once', /seq/],
  ['kv-store', 'leadership-lost', /unknown|不明/],
  ['membership', 'one-at-a-time', /not committed|まだコミット/],
  ['membership', 'own-term-first', /no-op/],
] as const)('%s, %s states its rule only after the step has passed', ([stage, milestone, rule]) => {
  for (const language of ['en', 'ja'] as const) {
    const [after, ...open] = ['after', 'before', 'harm'].map((id) =>
      describeScene(stage, played(milestone, id), language),
    );
    expect(after?.text).toMatch(rule);
    expect(JSON.stringify([...open, describeGoal(stage, played(milestone, 'after'), language)])).not.toMatch(rule);
  }
});

test('a scene without its own goal shows the text of the passed step', () => {
  expect(describeGoal('election', played('majority', 'after'), 'en')?.text).toContain('becomes the leader');
});
