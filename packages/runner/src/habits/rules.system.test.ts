/** Tests the rules with the real compiler: each slip gets its advice, and the advised code computes what the student meant. */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Task } from '@weekend/concurrency';
import { parseText } from '@weekend/protocol/encoded-text';
import { sorted } from '@weekend/raft';
import { stripTypes } from '@weekend/workshop/parse-source';
import { root } from '@weekend/workshop/paths';
import { submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { typeCheck } from '../grade/type-check.ts';
import { findHabits } from './find-habits.ts';
import { findForeignSyntax } from './rewrite-line.ts';
import { rules } from './rules.ts';
import { frameworkNames } from './value-kinds.ts';

async function warningsOf(text: string, file = submission(text)) {
  const compiled = await typeCheck(file, Object.keys(frameworkNames));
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
  ['foreign', 'const { writes } = state.kv; «writes.remove(writes[0])»; return state.kv.writes;', []],
  ['push-result', '«numbers = numbers.push(1)»; return numbers;', [10, 9, 2, 1]],
  ['push-list', '«numbers.push([1])»; return numbers;', [10, 9, 2, 1]],
  ['list-sum', 'return «numbers + [1]»;', [10, 9, 2, 1]],
  ['list-sum', '«numbers += [1]»; return numbers;', [10, 9, 2, 1]],
  ['delete', '«delete numbers[0]»; return numbers;', [9, 2]],
  ['sort', 'const held = [2, ...Object.values(role.matchIndex)]; «held.sort()»; return held;', [2, 9, 10]],
  ['comparator', 'return «numbers.sort((a, b) => a < b)»;', [2, 9, 10]],
  ['literal-key', 'return «role.matchIndex.from»;', 10],
  ['literal-key', 'role.matchIndex = { «from: 1» }; return role.matchIndex;', { n2: 1 }],
];

const comparisons: Slip[] = [
  ['assignment', 'return state.log.findIndex((entry) => «entry.term = 3»);', 1],
  ['unused-comparison', '«state.votedFor == from;» return state.votedFor;', 'n2'],
  ['tuples', 'return «[numbers[0], 1] > [numbers[1], 2]»;', true],
  ['tuples', 'return «(numbers[0], 1) >= (numbers[1], 2)»;', true],
  ['tuples', 'const a = [numbers[0], 1], b = [10, 2]; return !from && «a < b»;', false],
  ['identity', 'return «numbers.slice(3) == []»;', true],
  ['identity', "return «role === { kind: 'leader' }»;", true],
  ['identity', 'const entry = { term: 1 }; return «state.log[0] !== entry»;', false],
  ['chain', 'return «1 < numbers[0] <= 5»;', false],
  ['negation', 'return «!state.currentTerm === 4»;', true],
  ['or-text', "return «from === 'n1' || 'n3'» ? 1 : 0;", 0],
  ['absent', 'const found = numbers.find((n) => n > 10); return «found === null»;', true],
  ['absent', "return «role.matchIndex['n9'] !== null»;", false],
  ['absent', 'const { votedFor } = state; return «votedFor === undefined»;', true],
  ['absent', "return «state.votedFor == ''»;", true],
  ['absent', 'return «numbers.indexOf(1) === undefined»;', true],
  ['absent', 'const term = state.log[5]?.term; return «term === None»;', true],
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
  [
    'for-each-exit',
    '«numbers.forEach((item) => { return item; });»',
    10,
    'for (const item of numbers) { return item; }',
  ],
  ['foreign', '«total: int = 1»; return total;', 1],
  ['foreign', 'return [1].map((n) «=> { term: n }»);', [{ term: 1 }]],
  ['foreign', 'return state«.getCurrentTerm()»;', 3],
  ['bitwise', 'return !from «|» !!from;', true, '||'],
  ['collection', 'numbers = «new Set([1])»; return numbers;', [1], '[1]'],
  ['empty-body', '«if (!from);» { return 1; } return 2;', 2],
  ['return-line', '«return\n  from.length;»', 2],
  ['fall-through', "let n = 0; switch (from) { case 'n2': n = 1;«» default: n = 2; } return n;", 1],
  ['comma', 'let a = 1, b = 2; «a, b = b, a»; return [a, b];', [2, 1]],
  ['comma', "return «from in ('n2', 'n3')»;", true],
  ['comma', "switch (from) { case «'n2', 'n3'»: return 1; }", 1],
  ['scope', '«if (from) { const» granted = 1; } return granted;', 1, 'let granted; if (from) {'],
  ['undeclared', '«copies = 1;» copies += 1; return copies;', 2],
  ['undeclared', '«for (k = 1; k < 3; k++)» return k;', 1],
];

const names: Slip[] = [
  ['foreign', 'return «nil»;', null],
  ['foreign', 'return «len(role.matchIndex)»;', 2],
  ['foreign', 'return «len(state.votedFor ?? from)»;', 2],
  ['foreign', 'return «min(3, numbers[2])»;', 2],
  ['foreign', 'return «Math.max(numbers)»;', 10],
  ['foreign', 'return «math.floor»(1.5);', 1],
  ['foreign', 'return «sum(numbers)»;', 21],
  ['foreign', 'return «sorted(numbers, reverse=True)»;', [10, 9, 2]],
  ['foreign', 'return «append(numbers, 1)»;', [10, 9, 2, 1]],
  ['foreign', '«for (const i in range(3, 0, -1))» if (i < 3) return i;', 2],
  ['foreign', 'for (const [i, n] of «enumerate(numbers)») return i + n;', 10],
  ['foreign', 'return «self.currentTerm»;', 3],
  ['foreign', 'return «state.peers.contains(from)»;', true],
  ['foreign', 'return «state.log.length()»;', 2],
  ['foreign', 'return «!numbers.isEmpty()»;', true],
  ['foreign', '«numbers.remove(9)»; return numbers;', [10, 2]],
  ['foreign', 'return «numbers.pop(0)»;', 10],
  ['foreign', 'const own = { seen: [1] }; «own.seen.append(2)»; return own.seen;', [1, 2]],
  ['foreign', "return «role.matchIndex.get('n9', 0)» + 1;", 1],
  ['foreign', '«role.matchIndex.put(from, 1)»; return role.matchIndex.n2;', 1],
  ['foreign', 'return «role.matchIndex.values()»;', [10, 9]],
  ['foreign', "return «from.equals('n2')»;", true],
  ['foreign', "return «from.compareTo('n1')» > 0;", true],
  ['foreign', 'const save = (all) => all; return save(«term=1, vote=from»);', { term: 1, vote: 'n2' }],
];

const promises: Slip[] = [
  ['early-call', 'await «lock.run(cell.write(1))»; return cell.read();', 1],
  ['early-call', 'const get = async () => 1; return «lock.run(get())»;', 1],
  ['no-call', 'return «Promise.all(tasks)»;', [1, 2]],
  ['no-call', 'for (const task of tasks) return «await task»;', 1],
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
  ];
  expect(await warningsOf(fileOf(raft, bodies))).toEqual([]);
});

test('advice that assigns to a constant also asks for `let`', async () => {
  const bodies = [
    'const all = [1]; all.concat([2]);',
    'const all = [1]; all.remove(1);',
    'let all = [1]; all.slice(1);',
  ];
  const warnings = await warningsOf(fileOf(raft, bodies));
  expect(warnings.map(({ message }) => message.includes('declare `all` with `let`'))).toEqual([true, true, false]);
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

test('the framework’s names have the types that the rules assume', async () => {
  const owners: Record<string, string> = {
    '@weekend/raft':
      "p.State | p.Role | p.AppendEntries | Pick<p.AppendEntriesReply, 'conflict'> | p.KvState | p.StateMachine | p.Write | p.RequestId | typeof p | typeof p.sorted | { propose: p.Propose }",
    '@weekend/consistency': "p.CausalState | p.PrimaryState | p.PrimaryState['view']",
    '@weekend/concurrency': 'p.Cell | p.Mutex | p.World | p.Concurrency',
  };
  const checks: Record<string, string> = {
    list: 'T extends readonly unknown[]',
    record: 'string extends keyof T',
    optional: 'null extends T ? 0 : undefined extends T',
    nullable: 'undefined extends T ? 0 : null extends T',
    promise: 'T extends Promise<unknown>',
  };
  for (const [name, kinds] of Object.entries(frameworkNames)) {
    const lines = Object.entries<readonly string[]>(kinds).flatMap(([kind, fields]) =>
      fields.map((field) => {
        const type = field.endsWith('()') ? `ReturnType<Field<'${field.slice(0, -2)}'>>` : `Field<'${field}'>`;
        return `{ type T = ${type}; const is: [T] extends [never] ? 0 : ${checks[kind]} ? '${field}' : 0 = '${field}'; }`;
      }),
    );
    const head = `import * as p from '${name}'; type Field<K, O = ${owners[name]}> = O extends unknown ? O[K & keyof O] : never;`;
    expect(await warningsOf([head, ...lines].join('\n'))).toEqual([]);
  }
});

const correctFiles = globSync('solutions/*/{.,checkpoints,variants}/*.ts', { cwd: root }).filter(
  (path) => !path.endsWith('.test.ts'),
);

test('no rule warns about a reference, a checkpoint or a variant', () => {
  expect(correctFiles.length).toBeGreaterThan(300);
  const found = correctFiles.flatMap((path) => {
    // The added slip shows that the rules have read the file.
    const source = `${readFileSync(join(root, path), 'utf8')}\nNone;`;
    const habits = findHabits(source, stripTypes, []);
    expect(habits.pop()?.instead, path).toBe('null');
    return habits.map(({ id, start, end }) => `${path} ${id} ${source.slice(start, end)}`);
  });
  expect(found).toEqual([]);
});

test('no line of these files counts as the syntax of another language', () => {
  const lines = new Set(
    correctFiles.flatMap((path) =>
      readFileSync(join(root, path), 'utf8')
        .replaceAll(/\/\*[\s\S]*?\*\//g, '')
        .split('\n'),
    ),
  );
  expect([...lines].filter((line) => findForeignSyntax(line, 1))).toEqual([]);
});
