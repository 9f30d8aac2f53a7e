import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { expect, test } from 'vitest';
import { namesExercise } from './names-exercise.ts';

test.for([
  '07',
  'Snapshots',
  './exercises/07-snapshots/',
  'exercises\\07-snapshots',
  'exercises/07-snapshots/graded.test.ts:9',
  join(root, 'exercises/07-snapshots'),
])('%s names the exercise', (filter) => expect(namesExercise([filter], '07-snapshots')).toBe(true));

test.for(['', '.', 'ts', 'exercises', 'graded.test.ts', 'election', 'snapshots.test', root])(
  '"%s" does not name the exercise',
  (filter) => expect(namesExercise([filter], '07-snapshots')).toBe(false),
);
