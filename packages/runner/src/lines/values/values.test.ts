import { callsOfRun, recordCalls, startRecording, stopRecording } from '@weekend/protocol/execution';
import * as fc from 'fast-check';
import { afterEach, expect, test } from 'vitest';
import { withValues } from '../../grade/explain-values.ts';
import { instrument } from '../instrument.ts';
import { chooseRows } from './choose-rows.ts';
import { formatValue } from './format-value.ts';
import { installValueRecorder, recordingValues } from './record-values.ts';

afterEach(stopRecording);

type Stage = { f(...args: unknown[]): unknown };

const load = (source: string): Stage => new Function(`${source}\nreturn { f };`)();

/** In `code`, each ` | ` is a line break. Returns the rows of the first call of `f`, each after the number of its line. */
async function rowsOf(code: string, run: (stage: Stage) => unknown = ({ f }) => f(), failure = ''): Promise<string[]> {
  const texts = code.split(' | ');
  startRecording();
  installValueRecorder();
  const stage = recordCalls(load(instrument(texts.join('\n'), 'f.ts', 'values')));
  await recordingValues(async () => run(stage));
  const [call] = callsOfRun() ?? [];
  const lines = texts.map((text, i) => ({ file: 'f.ts', line: i + 1, text }));
  const values = call && { name: 'f', isLast: true, rows: chooseRows(call, lines, failure) };
  const shown = withValues({ functions: ['f'], passes: true, changes: [], lines }, values, []).code?.lines ?? [];
  return shown.flatMap(({ line, values }) => (values ? `${line} ${values}` : []));
}

test.each([
  [
    'the helper that decided, with its arguments by name',
    'function f() { | if (isBehind(1, 5)) return; | } | function isBehind(t, i) { | if (t !== 1 + 2) return t < 1 + 2; | }',
    ['4 t = 1, i = 5', '5 t = 1, 1 + 2 = 3 → returns true'],
  ],
  [
    'only the clause that decided, and no helper of another clause',
    'function f(n = 1) { | const a = isSmall(n); | const b = n * 2 > 5; | if (a && b) return; | } | function isSmall(x) { | return x < 9; }',
    ['3 n * 2 = 2 → b = false'],
  ],
  [
    'no literal, no passed guard, no unused variable and no `undefined`',
    'function f(m = { term: 1 }) { | if (m.term < 0) return; | const one = 1; | const unused = one + 1; | return undefined; }',
    [],
  ],
  [
    'a guard that passed, if it is the last decision',
    'function f(votes = [1, 2]) { | if (votes.length < 4 / 2) return; | }',
    ['2 votes.length = 2, 4 / 2 = 2 → false'],
  ],
  [
    'a tested flag only with the values that it comes from',
    'function f(s = { vote: null, n: 1 }) { | const free = s.vote === null; | const big = s.n > 0; | if (!free) return; | if (!big) return; }',
    ['3 s.n = 1 → big = true'],
  ],
  [
    'no arguments of a helper that only sends them',
    'function f(w = { send() {} }) { | const reply = (ok, index) => | w.send("n2", { ok, index }); | reply(true, 3); }',
    [],
  ],
  ['a list after its sort', 'function f(all = [3, 12]) { | all.sort(); | all.length = 0; }', ['2 all = [12, 3]']],
  [
    'a list before and after its filter',
    'function f(s = { a: [1, 2] }) { | s.a = s.a.filter((x) => x > 1); }',
    ['2 s.a = [1, 2] → s.a = [2]'],
  ],
  [
    'the comparison of a search',
    'function f(all = [{ n: 1 }, { n: 2 }]) { | all.find((x) => x.n === 1 + 1); }',
    ['2 pass 1 of 2: x.n = 1, 1 + 1 = 2 → returns false; pass 2 of 2: x.n = 2, 1 + 1 = 2 → returns true'],
  ],
  [
    'the computed fields of a message',
    'function f(n = 1, world = { send() {} }) { | world.send("n2", { kind: "A", n, next: n + 1 }); }',
    ['2 next = 2'],
  ],
  [
    'the passes of a loop, with the first and the last one',
    'function f(sum = 0) { | for (let i = 0; i < 3; i++) { | sum += i; } }',
    ['2 3 passes (i = 0 … i = 2)', '3 pass 1 of 3: sum = 0; pass 3 of 3: sum = 3'],
  ],
  [
    'that a loop ended early',
    'function f() { | for (const key of Object.keys({ a: 1, b: 2 })) { | return; } }',
    ['2 1 pass (key = "a"), Object.keys({ a: 1, b: 2 }).length = 2'],
  ],
  [
    'the field that a changed variable was copied from',
    'function f(s = { next: 8 }) { | let next = s.next; | next--; }',
    ['3 next = 7, s.next = 8'],
  ],
  [
    'the last call of a helper, and says so',
    'function f() { | twice(1); | twice(2); } | function twice(x) { | return x * 2; }',
    ['5 call 2 of 2: returns 4'],
  ],
  [
    'at most four rows',
    'function f(x = 0) { | x += 1; | x += 1; | x += 1; | x += 1; | x += 1; }',
    ['3 x = 2', '4 x = 3', '5 x = 4', '6 x = 5'],
  ],
  ['nothing of a call with too many values', 'function f(x = 0) { | while (x < 5000) | x++; }', []],
])('shows %s', async (_what, code, rows) => {
  expect(await rowsOf(code)).toEqual(rows);
});

test('shows a passed guard and a plain save only if the failure is about them', async () => {
  const code =
    'function f(s = { votedFor: "n2" }, w = { save() {} }) { | if (s.votedFor === s.me) return; | w.save({ a: s.votedFor }); }';
  expect(await rowsOf(code)).toEqual([]);
  expect(await rowsOf(code, undefined, '`votedFor`')).toEqual(['2 s.votedFor = "n2", s.me = undefined → false']);
  expect(await rowsOf(code, undefined, 'on its disk')).toEqual(['3 a = "n2"']);
});

test('async code keeps the values of its own call, although another call has started', async () => {
  const code = 'async function f(x) { | await 0; | x += 1; | later(x); } | function later(y) { | y *= 2; }';
  expect(await rowsOf(code, ({ f }) => Promise.all([f(1), f(10)]))).toEqual(['3 x = 2']);
});

test.each([
  'const s = { get a() { runs++; return [1] } }; s.a.push(2); s.a.includes(1); for (const x of s.a); const t = Object(s); return t && runs',
  'const s = Object([{ toString() { runs++ }, toJSON() { runs++ } }]); s.push(1); return runs',
  'const a = 1, w = { save: (x) => x }; return w.save({ a, ...{ b: a + 1 }, [a]: a + 2, m() {} }).a',
  'let a = 1\nlet b = [a + 1]\nb.push(a++)\na++\nreturn[a,b]',
  'const s = {}; s.a?.b.push(1); return s.a?.b.filter((x) => x).length ?? typeof missing === "undefined"',
  'a: for (const i of [1, 2]) for (let k = 0; k < 2; k++) { if (k) continue a; const i = 5; runs += i } return runs',
  'for (const x of [1]) { const x = 2; runs += x } do runs++; while (runs < 5); for (;;) break; return runs',
  'const g = (a = 1 < 2, b = () => a && 3) => ({ c: b() + 1 }), h = (a) => (b) => a + b; return [g(), h(1)(2), g.name]',
  'class A { #x = 1 < 2; static y = [1].find((x) => x > 0); has(o) { return #x in o && this.#x } } return [new A().has(new A()), A.y]',
  'function* g() { for (const x of [1, 2]) runs += (yield x + 1) ?? 0 } return [...g()]',
  'const g = async (x) => (await x) + 1; for await (const x of [g(1)]) runs += x; return runs',
  'const s = { a: 1 }; s.a.push(1)',
  'const s = { a: [1, 1] }; s.a[0 + 1].includes(1)',
  'const s = { a: 1 }; for (const x of s.a);',
  'const { a } = [1].find((x) => x > 1)',
  'return [...Math.max(1, runs + 1)]',
  '[1].filter((x) => x).missing()',
])('recording changes neither the result nor the error of: %s', async (body) => {
  const source = `async function f() { let runs = 0; ${body} }`;
  const settle = ({ f }: Stage): Promise<unknown> => Promise.resolve(f()).catch(String);
  let result: unknown;
  await rowsOf(source, async (stage) => (result = await settle(stage)));
  expect(result).toEqual(await settle(load(source)));
});

test.each([
  [0.1 + 0.2, '0.3000…'],
  ['a\n\u001b[2J', '"a\\n\\u001b[2J"'],
  [new Set([1, 2]), 'Set {1, 2}'],
  [Uint8Array.of(1, 2), '[1, 2]'],
  [Object.assign([], { 3: 'a' }), '[<3 empty>, "a"]'],
  [Object.defineProperty({}, 'a', { enumerable: true, get: expect.unreachable }), '{a: [Getter]}'],
])('formats value %#', (value, text) => {
  expect(formatValue(value)).toBe(text);
});

test('each value is short, also one that contains itself', async () => {
  const anything = fc.anything({
    withBigInt: true,
    withMap: true,
    withSet: true,
    withSparseArray: true,
    withTypedArray: true,
  });
  const isShort = (value: unknown): boolean => {
    const list = [value];
    list.push(list);
    return formatValue(list).length <= 160;
  };
  await fc.assert(fc.property(anything, isShort), { seed: 1 });
});
