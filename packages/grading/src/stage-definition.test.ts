import { expect, test } from 'vitest';
import { checkAddedStage, describeStage } from './stage-definition.ts';
import { builtInStages, type Stage } from './stages.ts';

const check = (folder: Stage['folder']) => () =>
  checkAddedStage(describeStage({ ...(builtInStages[0] as Stage), folder }), builtInStages);

test('a teacher’s stage needs its own number and its own name', () => {
  expect(check('99-unused-name')).toThrow(/99-own-raft has the same number. Rename your two folders 99-unused-name/);
  expect(check('13-own-raft')).toThrow(/99-own-raft has the same name.*rename your stage/);
  expect(check('13-own-paxos')).not.toThrow();
});
