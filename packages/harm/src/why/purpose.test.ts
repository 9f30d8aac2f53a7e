import { stages } from '@weekend/grading/stages';
import { expect, test } from 'vitest';
import { isRaftStage } from '../game/stages.ts';
import { describePrevented } from './purpose.ts';

test.for(stages.filter(({ name }) => !isRaftStage(name)))('each rule of $name says what it prevents', (stage) => {
  for (const { id } of stage.milestones) {
    expect(describePrevented(stage.name, id, 'en'), id).toMatch(/^[^.]+\.$/);
    expect(describePrevented(stage.name, id, 'ja'), id).toMatch(/。$/);
  }
});

test('a mistake that any handler can make does not get the harm of its milestone', () => {
  expect(describePrevented('gossip', 'refutation', 'en', { id: 'not-deterministic', values: {} })).toBeUndefined();
});
