/** Tests that advice never runs an effect more often than the student's code does. */
import { submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { typeCheck } from '../grade/type-check.ts';

async function countAdvice(line: string) {
  const compiled = await typeCheck(
    submission(`export function f(all: number[], queue: any, i: number) { ${line} }`),
    [],
  );
  if (compiled.kind !== 'compiles') throw new Error(JSON.stringify(compiled));
  const advice = compiled.warnings?.filter(({ encodedMessage }) => encodedMessage?.includes('habit-'));
  return advice?.length ?? 0;
}

test.for([
  ['all.remove(queue.shift());', 'all.remove(queue.at(0));'],
  ['return all.splice(0, 2)[-1];', 'return all.slice(0, 2)[-1];'],
  ['return 0 < i++ < 2;', 'return 0 < i < 2;'],
])('%s gets no advice, but %s does', async ([withEffect = '', withoutEffect = '']) => {
  expect([await countAdvice(withEffect), await countAdvice(withoutEffect)]).toEqual([0, 1]);
});
