import { callsOfRun, recordCalls, startRecording, stopRecording } from '@weekend/protocol/execution';
import { afterEach, expect, test } from 'vitest';
import { instrument } from './instrument.ts';

afterEach(stopRecording);

const load = (source: string): (() => unknown) => new Function(`${source}\nreturn f;`)();

// Each `|` is a line break. The body starts in line 2.
test.each([
  ['branches without braces', 'if (false)|return 1;|else if (true)|return 2;|return 3', [2, 4, 5]],
  ['a dangling else', 'if (true) if (false) return 1; else|return 2', [2, 3]],
  ['code without semicolons', 'let a = 1|a++|do a++|while (a < 5)|return a', [2, 3, 4, 5, 6]],
  ['labels', 'a: for (const i of [1]) for (;;)|continue a;|return 1', [2, 3, 4]],
  ['a switch', 'switch (2) {|case 1:|return 1;|case 2:|return 2 }', [2, 5, 6]],
  ['a callback that is not called', 'return [].map(() => {|return 1 })', [2]],
  ['nested arrows', 'const g = (a) => (b) => ({ a, b })|return g(1)(2)', [2, 3]],
  ['a statement with a comment', 'return [|// comment|1]', [2, 4]],
  ['a catch that does not run', 'try {|debugger|} catch (error) {|return 1 }', [2, 3]],
  ['classes', 'class A extends Array { constructor() {|super(2) } }|return new A().length', [2, 3, 4]],
  ['code after await', 'await 1;|return 2', [2, 3]],
])('keeps the result and records the lines of %s', async (_what, body, lines) => {
  const source = `async function f() {\n${body.replaceAll('|', '\n')}}`;
  startRecording();
  expect(await recordCalls({ f: load(instrument(source, 'f.ts')) }).f()).toEqual(await load(source)());
  expect(callsOfRun()?.[0]?.lines['f.ts']?.sort()).toEqual([1, ...lines]);
});
