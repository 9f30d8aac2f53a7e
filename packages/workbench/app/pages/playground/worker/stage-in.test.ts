import { expect, test } from 'vitest';
import { stageIn } from './stage-in.ts';

test.for([
  'NotWritten: apply\n    at apply (file:///course/exercises/05-kv-store/kv-store.ts:2:6)',
  'notWritten@http://localhost:80/a.js:1:9\napply@blob:http://localhost:80/e1d4:2:6\nonTimer@blob:http://localhost:80/ac93:1:1',
])('finds the stage in %j', (stack) => {
  const stages = new Map([
    ['blob:http://localhost:80/ac93', 'election'],
    ['blob:http://localhost:80/e1d4', 'kv-store'],
  ]);
  expect(stageIn(stack, stages)).toBe('kv-store');
});
