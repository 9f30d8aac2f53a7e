/** Tests the rules with the real compiler: each slip gets its advice, and the advised code computes what the student meant. */
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Task } from '@weekend/concurrency';
import { parseText } from '@weekend/protocol/encoded-text';
import { sorted } from '@weekend/raft';
import { stripTypes } from '@weekend/workshop/parse-source';
import { checkpointFile, findStage, stages } from '@weekend/workshop/stages';
import { submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { gradeSubmission } from '../grade/grade-submission.ts';
import { typeCheck } from '../grade/type-check.ts';
import { inEnglish } from '../isolation/problem-text.ts';
import { rules } from './rules.ts';

const imports = [...new Set(stages.flatMap((stage) => stage.imports))];

async function warningsOf(text: string, file = submission(text)) {
  const compiled = await typeCheck(file, imports);
  if (compiled.kind !== 'compiles') throw new Error(JSON.stringify(compiled));
  return compiled.warnings ?? [];
}

const raft = {
  head: "import { type State, type Leader, sorted } from '@weekend/raft';",
  parameters: 'state: State, role: Leader, numbers: number[], from: string',
  values: () => [
    {
      peers: ['n2', 'n3'],
      votedFor: null,
      currentTerm: 3,
      log: [{ term: 1 }, { term: 3 }],
      kv: { writes: [{ index: 1 }], machine: { pairs: [{ key: 'a' }] } },
    },
    { kind: 'leader', matchIndex: { n2: 10, n3: 9 } },
    [10, 9, 2],
    'n2',
  ],
};

const concurrency = {
  head: "import type { Cell, Mutex, Task } from '@weekend/concurrency';",
  parameters: 'tasks: readonly Task<number>[], cell: Cell, lock: Mutex',
  values() {
    let value = 0;
    const write = async (next: number) => {
      value = await next;
    };
    return [
      [async () => 1, async () => 2],
      { read: async () => value, write },
      { run: (work: Task<unknown>) => work() },
    ];
  },
};

/** The rule, a function's body with the slip in «», and its intended result. The last item replaces advice that needs more than pasting. */
type Slip = [string, string, unknown, string?];

const lists: Slip[] = [
  ['for-in', '«for (const peer in state.peers)» return peer;', 'n2'],
  ['for-in', 'const { peers: all } = state; «for (let peer in all)» return role.matchIndex[peer];', 10],
  ['for-in', '«for (peer in state.peers)» return peer;', 'n2'],
  ['in', 'function has(s) { return «from in s.peers»; } return has(state) && has(state);', true],
  ['in', 'const share = 9; return «share in numbers»;', true],
  ['for-in', '«for (const byte in Uint8Array.of(7))» return byte;', 7],
  ['sorted-list', "const { pairs } = state.kv.machine; «delete pairs['a']»; return pairs;", []],
  ['sorted-list', "const { pairs } = state.kv.machine, key = 'a'; return «pairs[key]»;", { key: 'a' }],
  ['keys', '«for (const match in role.matchIndex)» if (match < 10) return match;', 9],
  ['text-index', '«for (const i in numbers)» if (numbers[i] === 9) return i + 1;', 2],
  ['record', '«for (const peer of role.matchIndex)» return peer;', 'n2'],
  ['record', 'return «role.matchIndex.length»;', 2],
  ['in', 'const a = state.peers; const b = a; return «from in b»;', true],
  ['in', 'const has = (all, one) => «one in all»; return has(state.peers, from);', true],
  ['in', 'const has = ({ peers }: State) => «from in peers»; return has(state);', true],
  ['in', "return «role.kind in ['leader', 'candidate']»;", true],
  ['in', 'return «!from in state.peers»;', false],
  ['list-condition', 'const big = numbers.filter((n) => n > 10); return «big» ? 1 : 0;', 0],
  ['list-condition', 'return «!state.log.slice(2)»;', true],
  ['negative-index', 'return «state.log[-1]».term;', 3],
  ['unused-copy', 'const { writes } = state.kv; «writes.filter((w) => w.index > 1)»; return state.kv.writes;', []],
  ['foreign', 'const { writes } = state.kv; «writes.remove(writes[0]);» return state.kv.writes;', []],
  ['push-result', '«numbers = numbers.push(1)»; return numbers;', [10, 9, 2, 1]],
  ['push-list', '«numbers.push([1])»; return numbers;', [10, 9, 2, 1]],
  ['list-sum', 'return «numbers + [1]»;', [10, 9, 2, 1]],
  ['list-sum', '«numbers += [1]»; return numbers;', [10, 9, 2, 1]],
  ['delete', '«delete numbers[0]»; return numbers;', [9, 2]],
  ['sort', 'const held = [2, ...Object.values(role.matchIndex)]; «held.sort()»; return held;', [2, 9, 10]],
  ['comparator', 'return numbers.sort(«(a, b) => a < b»);', [2, 9, 10]],
  ['sort-key', 'return state.log.toSorted(«(entry) => -entry.term»)[0].term;', 3],
  ['sort-key', 'return numbers.sort(«key = (n) => n»);', [2, 9, 10]],
  ['unused-copy', 'let { writes } = state.kv; «writes.slice(1)»; return [writes, state.kv.writes];', [[], []]],
];

const comparisons: Slip[] = [
  ['assignment', 'return state.log.findIndex((entry) => «entry.term = 3»);', 1],
  ['unused-comparison', '«state.votedFor == from;» return state.votedFor;', 'n2'],
  ['tuples', 'return «[numbers[0], 1] > [numbers[1], 2]»;', true],
  ['tuples', 'return «(numbers[0], 1) >= (numbers[1], 2)»;', true],
  ['tuples', 'const a = [numbers[0], 1], b = [10, 2]; return !from && «a < b»;', false],
  ['identity', 'return «numbers.slice(3) == []»;', true],
  ['identity', "return «role === { kind: 'leader' }»;", true],
  ['chain', 'return «1 < numbers[0] <= 5»;', false],
  ['negation', 'return «!state.currentTerm === 4»;', true],
  ['or-text', "return «from === 'n1' || 'n3'» ? 1 : 0;", 0],
  ['absent', 'const found = numbers.find((n) => n > 10); return «found === null»;', true],
  ['absent', "return «role.matchIndex['n9'] !== null»;", false],
  ['absent', 'const { votedFor } = state; return «votedFor === undefined»;', true],
  ['absent', 'return «numbers.indexOf(1) === undefined»;', true],
  ['absent', 'const term = state.log[5]?.term; return «term === None»;', true],
  ['absent', 'const found = state.log.find((e) => e.term > 3); return «found !== null» && found.term > 1;', false],
  ['absent', 'const last = from ? state.log.at(5) : null; return «last !== null» && last.term > 1;', false],
  ['position', 'return «state.peers.indexOf(from)» ? 1 : 0;', 1],
  ['division', 'const majority = «(state.peers.length + 1) / 2» + 1; return 2 >= majority;', true],
  ['division', 'const quorum = (n: number) => «n / 2» + 1; return 2 < quorum(state.peers.length + 1);', false],
  ['division', 'const middle = «numbers.length / 2»; return numbers[middle];', 9],
  ['comment', 'const half = «(numbers.length + 2) // 2» + 1\nreturn half;', 3],
];

const statements: Slip[] = [
  ['no-result', 'return numbers.filter((n) => { «n > 9» });', [10]],
  ['no-result', 'const isBig = (n) => { «n > 0 && n > 9» }; return isBig(10);', true],
  ['braces', 'if (!from)\n«  numbers.pop();\n  return 1;»\nreturn 2;', 2, '{ numbers.pop(); return 1; }'],
  ['bitwise', 'return !from «|» !!from;', true, '||'],
  ['collection', 'numbers = «new Set([1])»; return numbers;', [1], '[1]'],
  ['comma', 'let a = 1, b = 2; «a, b = b, a;» return [a, b];', [2, 1]],
  ['comma', "return «from in ('n2', 'n3')»;", true],
  ['comma', '«return from, 1;»', ['n2', 1]],
  ['scope', '«if (from) { const» granted = 1; } return granted;', 1, 'let granted; if (from) {'],
  ['no-result', 'return numbers.find(function (n) { «n === 9;» });', 9],
  ['shadow', 'let ok = true; if (from) { «let ok = false;» } return ok;', false],
  ['undeclared', '«number = numbers[0];» return number;', 10],
  ['undeclared', '«for (number of numbers)» return number;', 10],
  ['undeclared', '«copies = 1;» copies += 1; return copies;', 2],
  ['undeclared', '«for (k = 1; k < 3; k++)» return k;', 1],
];

const names: Slip[] = [
  ['foreign', 'return «nil»;', null],
  ['foreign', 'return «sorted(state.peers)»;', ['n2', 'n3']],
  ['foreign', 'const all = [from]; «all.remove(0)»; return all;', []],
  ['foreign', 'return «len(role.matchIndex)»;', 2],
  ['foreign', 'return «len(state.votedFor ?? from)»;', 2],
  ['foreign', 'return «min(3, numbers[2])»;', 2],
  ['foreign', 'return «Math.max(numbers)»;', 10],
  ['foreign', 'return «Math.min(role.matchIndex.values())»;', 9],
  ['foreign', 'return «math.floor»(1.5);', 1],
  ['foreign', 'return «sum(numbers)»;', 21],
  ['foreign', 'return «sorted(numbers, reverse=True)»;', [10, 9, 2]],
  ['foreign', '«for (const i in range(3, 0, -1))» if (i < 3) return i;', 2],
  ['foreign', 'for (const [i, n] of «enumerate(numbers)») return i + n;', 10],
  ['other-name', 'return «self.currentTerm»;', 3],
  ['other-name', '«votedFor» = from; return state.votedFor;', 'n2'],
  ['other-name', 'return { «currentTerm» };', { currentTerm: 3 }],
  ['foreign', 'return «state.peers.contains(from)»;', true],
  ['foreign', 'return «state.log.length()»;', 2],
  ['foreign', 'return «!numbers.isEmpty()»;', true],
  ['foreign', '«numbers.remove(9);» return numbers;', [10, 2]],
  ['foreign', 'if (!from) «numbers.remove(9);» else numbers.pop(); return numbers;', [10, 9]],
  ['foreign', 'return «numbers.get(5, 0)» + 1;', 1],
  ['foreign', 'return «numbers.pop(0)»;', 10],
  ['foreign', 'const own = { seen: [1] }; «own.seen.append(2)»; return own.seen;', [1, 2]],
  ['foreign', "return «role.matchIndex.get('n9', 0)» + 1;", 1],
  ['foreign', '«role.matchIndex.put(from, 1)»; return role.matchIndex.n2;', 1],
  ['foreign', 'return «role.matchIndex.values()»;', [10, 9]],
  ['foreign', "return «from.equals('n2')»;", true],
];

const promises: Slip[] = [
  ['early-call', 'await «lock.run(cell.write(1))»; return cell.read();', 1],
  ['early-call', 'const get = async () => 1; return «lock.run(get())»;', 1],
  ['no-call', 'return «Promise.all(tasks)»;', [1, 2]],
  ['no-call', 'for (const task of tasks) return «await task»;', 1],
  ['no-await', '«const value = cell.read();» return value + 1;', 1],
  ['no-await', 'return «cell.read()» + 1;', 1],
  [
    'no-await',
    'const all: number[] = []; for (const task of tasks) { «const one = task();»\nall.push(one); } return all;',
    [1, 2],
  ],
  ['no-await', '«cell.write(1);» return cell.read();', 1],
  ['foreign', 'return «Promise.all(...tasks.map((task) => task()))»;', [1, 2]],
  ['foreign', 'return «Promise.all(cell.read(), cell.read())»;', [0, 0]],
  ['no-result', 'return await Promise.all(tasks.map(async (task) => { «await task();» }));', [1, 2]],
  ['await-list', 'return «await tasks.map((task) => task())»;', [1, 2]],
  ['no-result', 'return Promise.all(tasks.map((task) => { «task();» }));', [1, 2]],
  [
    'for-each',
    'let n = 0; «tasks.forEach(async (task) => { n += await task(); });» return n;',
    3,
    'for (const task of tasks) { n += await task(); }',
  ],
];

const groups = Object.entries({ lists, comparisons, statements, names, promises });

/** Gives each function ten lines, so that a warning's line identifies it. */
const fileOf = ({ head, parameters }: typeof raft | typeof concurrency, bodies: string[]): string =>
  head +
  bodies
    .map((body, i) => `async function f${i}(${parameters}) {\n${body}\n}${'\n'.repeat(9 - body.split('\n').length)}`)
    .join('');

test.for(groups)('each slip in %s gets advice that works', async ([, slips]) => {
  const setting = slips === promises ? concurrency : raft;
  const warnings = await warningsOf(
    fileOf(
      setting,
      slips.map(([, body]) => body.replaceAll(/[«»]/g, '')),
    ),
  );
  const advice = slips.map((_, i) =>
    parseText(warnings.find(({ line }) => Math.floor(line / 10) === i)?.encodedMessage ?? ''),
  );
  expect(slips.map(([, body], i) => `${advice[i]?.id.replace(/^\w+-/, '')} ${body}`)).toEqual(
    slips.map(([id, body]) => `${id} ${body}`),
  );

  const bodies = slips.map(([, body, , byHand], i) => body.replace(/«.*»/s, byHand ?? `${advice[i]?.values.instead}`));
  const corrected = fileOf(setting, bodies);
  expect(await warningsOf(corrected)).toEqual([]);
  const functions = new Function(
    'sorted',
    `${stripTypes(corrected.replace(setting.head, ''))}return [${slips.map((_, i) => `f${i}`)}]`,
  )(sorted);
  for (const [i, [, , result]] of slips.entries())
    expect(await functions[i](...setting.values()), bodies[i]).toEqual(result);
});

test.for([
  ['concurrency', 'lost-update', 'const value = await cell.read();', 'const value = cell.read();'],
  ['scheduling', 'affinity', 'machine.labels.includes(label)', 'label in machine.labels'],
])('in %s, pasting the advice passes the step %s', async ([name = '', milestone, right = '', slip = '']) => {
  const stage = findStage(name, 'test');
  const text = readFileSync(checkpointFile(stage, 2), 'utf8').replaceAll(right, slip);
  const grade = (source: string) => gradeSubmission({ stage, milestone, lines: false, file: submission(source) });
  const before = await grade(text);
  const instead = parseText(before.warnings?.[0]?.encodedMessage ?? '')?.values.instead;
  const after = await grade(text.replaceAll(slip, `${instead}`));
  expect([before.passed, after.passed, after.warnings]).toEqual([false, true, undefined]);
});

test('each rule has a slip above', () => {
  const tested = groups.flatMap(([, slips]) => slips.map(([id]) => id));
  expect(rules.map(({ id }) => id.replace(/^\w+-/, '')).filter((id) => !tested.includes(id))).toEqual([]);
});

test('correct code that looks like a slip gets no warning', async () => {
  const bodies = [
    'for (const i in numbers) console.log(numbers[i]);',
    'for (const peer in role.matchIndex) console.log(peer, from in role.matchIndex, 0 in numbers);',
    'if (numbers && numbers.length > 0) return numbers || [];',
    'const first = (all?: number[]) => (all ? all[0] : 0); return first(numbers);',
    'let best = null; if (from) best = [1]; return best ? 1 : 0;',
    '{ const numbers = { n2: 1 }; return from in numbers; }',
    'const own = { votes: { n2: true } }; return from in own.votes;',
    'return 2 >= state.peers.length / 2 + 1 && 2 > (state.peers.length + 1) / 2;',
    'const one = state.log.at(-1); return one === null || one === undefined;',
    'return state.log[5] == null && state.votedFor == undefined;',
    'const len = (all) => all.length, None = 0; return len(numbers) + None;',
    'const own = { equals: (n) => n }; return own.equals(1);',
    'return [[...state.peers].sort(), Object.keys(role.matchIndex).sort()];',
    'const count = numbers.length // 2 of them are peers\nreturn count // 3',
    'const work = async () => {}; await Promise.all(numbers.map(async () => { await work(); }));',
    'from && console.log(numbers.length > 1);',
    'const term = state.currentTerm // 2) read the term\nreturn term // 2: reply',
    'numbers.map((n) => { console.log(n); });',
    'if (from)\nnumbers.pop();\nreturn 1;',
    'const entry = state.log[0]; return entry === undefined || state.log[1] !== entry;',
    'const [a, b] = state.kv.reads; return a.id !== b.id;',
    'const byName: Record<string, number[]> = {}; const found = byName[from]; return found ? 1 : 0;',
    'const at = numbers.indexOf(1); if (at === -1) return 0; return at ? 1 : 2;',
    'const names: any[] = [from]; return names.sort();',
    'return Float64Array.from(numbers).sort();',
    'let found; if ((found = numbers.find((n) => n > 1))) return found;',
    'for (let i = 0; i < 3; i++) if (i in numbers) return numbers[i];',
    'Promise.resolve().then(() => 1);',
    'class Log { async flush() {} async save() { this.flush(); } } new Log().flush();',
    'const log = { async flush() {} }; log.flush();',
    'return state.peers.toSorted((peer) => (peer === from ? -1 : 1));',
    'let n = 1; if (from) { const n = 2; console.log(n); } return n;',
    'const note = () => { console.log(1); }; return from && note();',
    'const votes = (state.role as { votes: string[] }).votes; return votes ? 1 : 0;',
  ];
  expect(await warningsOf(fileOf(raft, bodies))).toEqual([]);
});

test('advice that assigns to a constant also asks for `let`', async () => {
  const bodies = ['const all = [1]; all.concat([2]);', 'let all = [1]; all.slice(1);'];
  const warnings = await warningsOf(fileOf(raft, bodies));
  expect(warnings.map(({ message }) => message.includes('declare `all` with `let`'))).toEqual([true, false]);
});

test('a habit in a helper file has its place and its callers, also with CRLF and Japanese text', async () => {
  const file = submission("import './votes.ts';");
  const lines = [
    "\ufefftype A = '日本語😀';",
    'const has = (all: string[], one) => one in all;',
    'function count() { has([], None); }',
  ];
  writeFileSync(join(dirname(file), 'votes.ts'), lines.join('\r\n'));
  expect(await warningsOf('', file)).toMatchObject([
    {
      kind: 'habit',
      file: 'votes.ts',
      line: 2,
      column: 37,
      functions: ['has', 'count'],
      message: expect.stringContaining('`all.includes(one)`'),
    },
    { kind: 'type', line: 3, functions: ['count'] },
  ]);
});

test('advice that does not compile is not shown', async () => {
  const bodies = [
    'return len(state.currentTerm);',
    'const read = () => { const n = Promise.resolve(1); return n + 1; };',
    'return nothing;',
  ];
  const warnings = await warningsOf(fileOf(raft, bodies));
  expect(warnings.map(({ message }) => message)).toEqual([
    expect.stringMatching(/^Cannot find name 'len'/),
    expect.stringMatching(/^Operator '\+' cannot/),
    expect.stringMatching(/^Cannot find name 'nothing'/),
  ]);
});

test.for([
  ['if (from not in state.peers) return;', '`if (!(state.peers.includes(from))) return;`'],
  ['if (from not in role.matchIndex) return;', '`if (!(from in role.matchIndex)) return;`'],
  ['for i in range(3) {\n}', '`for (let i = 0; i < 3; i++) {`'],
  ['if (from and) return;', "')' expected"],
])('the compiler checks and completes the translation of %s', async ([body = '', advice = '']) => {
  const compiled = await typeCheck(submission(fileOf(raft, [body])), imports);
  expect(compiled.kind === 'errors' && compiled.errors.map(inEnglish)).toEqual([expect.stringContaining(advice)]);
});
