import { encodeText } from '@weekend/protocol/encoded-text';
import type { Grade } from '@weekend/workshop/grade';
import { expect, test } from 'vitest';
import { translateGrade } from './translate-grade.ts';

test('a stored warning of a rule that no longer exists keeps its message', () => {
  const place = { kind: 'habit', file: 'election.ts', line: 1, column: 1 } as const;
  const warning = { ...place, message: 'End it with `break;`.', encodedMessage: encodeText('habit-fall-through') };
  const grade: Grade = {
    stage: 'election',
    submission: 'election.ts',
    passed: true,
    points: { earned: 0, possible: 0 },
    compiles: true,
    warnings: [warning],
    milestones: [],
    ms: 0,
  };
  expect(translateGrade(grade).warnings).toEqual([warning]);
});
