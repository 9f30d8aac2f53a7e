import { stages } from '@weekend/workshop/stages';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { expect, test } from 'vitest';
import { findFunction } from './find-function.ts';

test.each(stages)('finds each function of the stub of $name', (stage) => {
  const stub = workspacePaths.originalStub(stage);
  expect(stage.handlers.filter((name) => findFunction(stub, name) === undefined)).toEqual([]);
});

test.each(['const a = { async take<T>(x) { if ( } };', 'const a = { take: () => 1 };', 'function take() {}'])(
  'skips comments, calls and values before %s',
  (definition) => {
    const text = `// take()\ntake({ take: 1 });\n${definition}`;
    expect(findFunction(text, 'take')).toBe(text.lastIndexOf('take'));
  },
);
