/** Tests that the rules of `tsconfig.stage.json` match what Node.js runs, and that no advice leads away from a mistake. */
import { runInNewContext } from 'node:vm';
import { election, submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { typeCheck } from './type-check.ts';

async function warningsOf(code: string): Promise<string[]> {
  const compiled = await typeCheck(submission(code), election.imports);
  if (compiled.kind !== 'compiles') throw new Error(JSON.stringify(compiled));
  return (compiled.warnings ?? []).map(({ line, message }) => `${line}: ${message}`);
}

test('the newest functions that Node.js runs compile', async () => {
  const code = `Array.fromAsync([1]); new Map().getOrInsert('a', 1); Uint8Array.of(1).toHex(); Error.isError(1);
    new DisposableStack().dispose(); new Intl.Locale('ja').getWeekInfo(); Atomics.pause();`;
  expect(() => runInNewContext(code)).not.toThrow();
  expect(await warningsOf(code)).toEqual([]);
});

test('Temporal compiles', { tags: ['temporal'] }, async () => {
  const code = 'new Date().toTemporalInstant().since(Temporal.Now.instant());';
  expect(() => runInNewContext(code)).not.toThrow();
  expect(await warningsOf(code)).toEqual([]);
});

test('a missing feature gets no advice to change the compiler’s options', async () => {
  const advice = 'is not part of the JavaScript that this course supports. Write the code without it.';
  expect(await warningsOf('Math.sumPrecise([1]);\ndocument.title;')).toEqual([
    `1: \`sumPrecise\` ${advice}`,
    `2: \`document\` ${advice}`,
  ]);
});

test('a case that falls through gets a warning, unless it is empty', async () => {
  const code = 'switch (Math.PI) {\ncase 1:\ncase 2: console.log(2);\ncase 3: break;\n}';
  expect(await warningsOf(code)).toEqual(['3: Fallthrough case in switch.']);
});

test('only the state gets the advice to declare an own field', async () => {
  const code = `import type { Pair, State } from '@weekend/raft';
    export const read = (state: State, pair: Pair) => [state.seq, pair.seq];`;
  expect(await warningsOf(code)).toEqual([
    expect.stringContaining("type 'State'. Check the spelling. To add your own field"),
    "2: Property 'seq' does not exist on type 'Pair'.",
  ]);
});
