/** Tests which TypeScript errors stop a grade, which are warnings, and their advice. */
// @module-tag isolated

import type { ChildProcess } from 'node:child_process';
import { channel } from 'node:diagnostics_channel';
import { problems } from '@weekend/messages/en/problems';
import {
  appendToReference,
  election,
  referenceText,
  replaceInReference,
  submission,
} from '@weekend/workshop/testing/submissions';
import { translate } from '@weekend/workshop/texts/translate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { inEnglish } from '../isolation/problem-text.ts';
import { typeCheck } from './type-check.ts';

/** Returns the syntax errors, or else the warnings. */
const errorsOf = async (text: string, name?: string): Promise<readonly string[]> => {
  const compiled = await typeCheck(submission(text, name), election.imports);
  if (compiled.kind === 'unknown') throw new Error(compiled.why);
  return compiled.kind === 'errors'
    ? compiled.errors.map(inEnglish)
    : (compiled.warnings ?? []).map(({ file, line, column, message }) => `${file}:${line}:${column} ${message}`);
};

test('the reference compiles, also outside the repository', async () => {
  expect(await errorsOf(referenceText)).toEqual([]);
});

test('a type error is shown with TypeScript’s message and its position', async () => {
  const errors = await errorsOf(replaceInReference('state.votedFor = from;', 'state.votedFor = 3;'));
  expect(errors).toEqual([
    expect.stringMatching(/^election\.ts:\d+:7 Type 'number' is not assignable to type 'string'\.$/),
  ]);
});

test('a syntax error is shown with its position', async () => {
  expect(await errorsOf('export const election = {;};\n')).toEqual([expect.stringMatching(/^election\.ts:1:26 /)]);
});

test('an extra brace is one error, at the brace', async () => {
  const text = replaceInReference('    state.votedFor = null;\n', '    state.votedFor = null;\n    }\n');
  const line = text.split('\n').indexOf('    }') + 1;
  expect(await errorsOf(text)).toEqual([expect.stringContaining(`election.ts:${line}:5 This \`}\` has no`)]);
});

test('a syntax error in JavaScript is shown too', async () => {
  expect(await errorsOf('export const election = {;};\n', 'election.js')).toEqual([
    expect.stringMatching(/^election\.js:1:26 /),
  ]);
});

test('an error that Node.js cannot run says what to write instead', async () => {
  const advice = {
    'enum Colour { Red }': "type Colour = 'a' | 'b'",
    'class Box { constructor(private size: number) {} }': 'this.x = x',
    'const one = <number>1;': 'value as Type',
    'namespace Tools { export const two = 2; }': 'Use plain functions',
    "import { Snapshot } from '@weekend/raft';": '`type Snapshot`',
  };
  const errors = await errorsOf(appendToReference(Object.keys(advice).join('\n')));
  expect(errors).toEqual(Object.values(advice).map((text) => expect.stringContaining(text)));
});

test('a warning says what to write instead', async () => {
  const advice = {
    'for (const task in [() => 1]) task();': '`for … of`',
    'const nothing = None;': 'Write `null`',
    'const next = Promise.resolve(1) + 1;': 'Write `await',
    'const save = (state: State, world: World<Raft>) => world.save({ currentTerm });':
      '`currentTerm: state.currentTerm`',
    'const votesOf = (state: State) => state.role.votes;': "!== 'candidate'",
    'const leaderOf = (state: State) => state.role.leader;': "!== 'follower'",
    'const lengthOf = (state: State) => state.votedFor.length;': 'Check the value',
    'const termOf = (state: State): number => raft.termAt(state.log, 1);': '`termAt(…) ?? 0`',
    "function find(state) { return raft.sorted.find(state.kv.machine.pairs, 'x')?.value; }": '`state: State`',
    "function all(state): raft.Pair[] { const one = raft.sorted.find(state.kv, 'x'); return one ? [one] : []; }":
      '`state: State`',
    "const leads = (state: State) => state.role === 'leader';": '`state.role.kind`',
    'const leader = (state: State) => state.leader;': '`state.role.leader`',
    'const keyOf = (read: raft.Read) => read.key;': 'check its `kind`',
    "function unknown() { return { kind: 'unknown' }; } const answer: raft.Answer = unknown();": 'Give the object',
    "const ask = (world: World<Raft>) => world.send('n2', { kind: 'RequestVoteReply', term: 1 });": 'missing fields',
    'function old(_message: RequestVote) { return message.term; }': 'Remove the `_`',
    'const count: int = 1;': 'Write `number`',
    'const isLeader = (state: State) => state.role instanceof Leader;': 'without a class',
    '((work: () => void) => work())(Promise.resolve());': '`() =>`',
    'const fixed = 1; fixed = 2;': '`let`',
  };
  const code = ["import * as raft from '@weekend/raft';", ...Object.keys(advice)].join('\n');
  expect(await errorsOf(appendToReference(code))).toEqual(
    Object.values(advice).map((text) => expect.stringContaining(text)),
  );
});

test('advice is given only for the cause that the error shows', async () => {
  const advice = {
    'const index: () => number | null = () => { console.log(1); };': 'return a value',
    'const last: (n: number) => number = (n) => { if (n > 0) return n; };': 'return a value',
    'const length: number = [1].at(0);': 'give a default',
    'const first: number = undefined;': undefined,
    'const named: { name: string } = { name: null };': undefined,
    'const sum: number = [1].forEach(console.log);': undefined,
    '((run: () => Promise<void>) => run)(() => {});': undefined,
    'const write = (request: raft.Request): raft.Write => request;': undefined,
    '((all: Promise<number>[]) => all.push(1))([]);': undefined,
    "const isLeader = (state: State) => state.role.kind === 'Leader';": 'Check the spelling',
    'const isMine = (state: State) => state.currentTerm === state.me;': undefined,
    "function count(s: State) {\n  if (s.role.kind === 'leader') s.peers.map((p) => s.role.matchIndex[p]);\n}":
      'inside a callback',
    "function braces(s: State) {\n  if (s.role.kind !== 'leader') {\n    return;\n  }\n  s.peers.map((p) => s.role.nextIndex[p]);\n}":
      'inside a callback',
    "function inverted(s: State) {\n  if (s.role.kind === 'leader') return;\n  s.peers.map((p) => s.role.nextIndex[p]);\n}":
      'Check the role first',
    "function after(s: State) {\n  if (s.role.kind === 'leader') s.peers.map((p) => p);\n  return s.role.nextIndex;\n}":
      'Check the role first',
    'type Name = string | null; const lower = (name: Name) => parseInt(name);': 'give a default',
    "function reply(world: World<Raft>) { const answer: raft.Answer = { kind: 'unknown' }; world.send('c1', answer); }":
      undefined,
    'const matches = (s: State) => s.peers.map((p) => s.role.matchIndex[p]);': 'Check the role first',
  };
  const code = ["import * as raft from '@weekend/raft';", ...Object.keys(advice)].join('\n');
  const anyAdvice =
    /return a value|give a default|missing fields|Write `await`|Check the spelling|inside a callback|Check the role first/;
  const errors = await errorsOf(appendToReference(code));
  expect(errors.map((each) => anyAdvice.exec(each)?.[0])).toEqual(Object.values(advice));
});

test.for([
  'for (const n of [1])\n    const result = n;\n    results.push(result);',
  'while (results.length < 1)\n    let result = 1;\n    results.push(result);',
  'if (results.length > 0) return;\n  else const result = 1;',
])('a declaration without a block gets only the advice about braces: %j', async (body) => {
  const file = submission(`export function run(results: number[]) {\n  ${body}\n}`);
  const compiled = await typeCheck(file, election.imports);
  expect(compiled.kind === 'errors' && compiled.errors.map(inEnglish)).toEqual([
    expect.stringMatching(/^election\.ts:3:\d+ This declaration needs a block.* Add braces/),
  ]);
});

test('only a result in the place of a function gets the advice to pass a function', async () => {
  const head = `type Job = (n: number) => unknown; declare const jobs: Job[], ready: Promise<number>;
    declare function work(n: number): Promise<number>; declare function count(n: number): void;
    declare function acquire(): Promise<() => void>; declare function pick(): (text: string) => void;
    declare function next(): Job | undefined; declare function size(): number; declare const own: { size(): number };`;
  const wrong = [
    'ready.then(work(1));',
    '[1].map(work(1));',
    '[1].forEach(count(1));',
    '[1].map(own.size());',
    'jobs.push(work(1));',
    'jobs.push(size());',
    '((all: Job[]) => all)([1].map((n) => work(n)));',
  ];
  const others = [
    'count(work(1));',
    '((release: () => void) => release())(acquire());',
    'jobs.push(pick());',
    'jobs.push(next());',
    'console.log(work());',
    "'a'.concat(size());",
    '[1].map(2);',
    '((all: (() => void)[]) => all)(size());',
  ];
  const errors = await errorsOf([head, ...wrong, ...others].join('\n'));
  expect(errors.map((each) => /Pass a function.* remove .*`\(\)`|Write `await`/.exec(each)?.[0].slice(0, 5))).toEqual([
    ...wrong.map(() => 'Pass '),
    'Write',
    'Write',
    ...others.slice(2).map(() => undefined),
  ]);
});

test('`break` in a callback gets the advice to write a loop', async () => {
  expect(await errorsOf('[1].forEach(() => { break; });')).toEqual([expect.stringContaining('Write a loop')]);
});

test('an assignment gets a warning only where it decides a condition', async () => {
  const wrong = ['if (a = 1) {}', 'if (b && !(a = 1)) {}', 'while (a = b) {}', 'const c = (a = 0) && b;'];
  const right = [
    'if ((a = b) > 1) {}',
    'while ((a = Math.abs(b))) {}',
    'b || (a = 1);',
    "if (String(a) === '(a = 1)') {}",
  ];
  const text = ['export let a = 0, b = 0;', ...wrong, ...right].join('\n');
  const found = (await errorsOf(text)).filter((each) => each.includes('write `===`'));
  expect(found.map((each) => Number(each.split(':')[1]))).toEqual([2, 3, 4, 5]);
});

test('own fields compile on any object, with or without a declaration', async () => {
  const code = `declare module '@weekend/raft' { interface State { elections?: number } }
    function own(state: State) { state.kv.machine.seen = state.elections; ++state.log[0].uses; return state.kv.machine.seen; }`;
  expect(await errorsOf(appendToReference(code))).toEqual([]);
});

test('ignores missing types, unused names and possibly undefined elements', async () => {
  const text = appendToReference(
    'function loose(list, unused) { return list[0].term; }\nexport const first = [1][0].toFixed();',
  );
  expect(await errorsOf(text)).toEqual([]);
});

test('console.log compiles, and other functions of Node do not', async () => {
  expect(await errorsOf(appendToReference('console.log(1);'))).toEqual([]);
  expect((await errorsOf(appendToReference('setTimeout(() => {}, 1);')))[0]).toContain('world.setTimer');
});

test('correct code in unusual style compiles', async () => {
  const own =
    'state.elections = (state.elections ?? 0) + 1; state.role = { kind: "follower", leader: null, since: world.now };';
  const handler = 'onLeaderHeard(state, leader, term, world): void { return world.clearTimer("election"); },';
  const text = replaceInReference('onLeaderHeard(', `${handler}\n  ignored(`)
    .replace('election: Election =', 'election: Election & Record<string, unknown> =')
    .replace('state.currentTerm = term;', `state.currentTerm = term; ${own}`);
  const correct = [
    '// A list that is filled later, or by index; null or nothing at first; a variable that a closure writes.',
    'function later(x: number) { const found = []; found.push(x); return found[0]?.toFixed(); }',
    'function byIndex() { const found = []; for (let i = 0; i < 3; i++) found[i] = i; return found; }',
    'function nullFirst(xs: number[]) { let best = null; for (const x of xs) if (best === null || x > best) best = x; return best; }',
    'function nothingFirst(x: boolean) { let word; if (x) word = "a"; else word = 1; return word; }',
    'function closure() { let last = null; const set = (x: number) => { last = x; }; set(1); return last; }',
    '// Newer functions of the language, and copies.',
    'Promise.withResolvers<number>().resolve(1); Map.groupBy([1], String); new Set([1]).union(new Set([2]));',
    'export const copy = structuredClone({ a: 1 }).a.toFixed();',
    '// @ts-expect-error The editor may be stricter.',
    'export const first = [{ a: 1 }][0].a;',
  ];
  expect(await errorsOf(`${text}\n${correct.join('\n')}\n`)).toEqual([]);
});

test('a field of the state that the code never writes is a typing error', async () => {
  const errors = await errorsOf(replaceInReference('state.currentTerm = term;', 'state.currentTerm = state.trem;'));
  expect(errors).toEqual([expect.stringContaining("Property 'trem' does not exist on type 'State'")]);
});

test('the first slips get their own sentence', async () => {
  const text = `import type { Election } from '@weekend/raft';
export const election: Election & { count(): number } = {
  onNewerTerm() {
    count();
  },
  onElectionTimeout() {},
  onRequestVote(state, from) {
    return state.votedFor === from;
  },
  onRequestVoteReply(state, from) {
    if (state.role.kind !== 'candidate') return;
    if (state.role.votes.length > 1) state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
    state.role.votes.push(from);
  },
  onLeaderHeard(state, from) {
    state.role.votes.push(from);
  },
  count() {
    return ([] as readonly number[]).push(1);
  },
};`;
  expect(await errorsOf(text)).toEqual([
    expect.stringContaining('Call it as `election.count(…)`'),
    expect.stringContaining('`onRequestVote` returns a value, but the node ignores it'),
    expect.stringContaining('An earlier line can replace `state.role`'),
    expect.stringContaining('Check the role first'),
    expect.stringContaining('the list is read-only'),
  ]);
});

test('a sample that was pasted twice is a syntax error', async () => {
  const compiled = await typeCheck(submission(appendToReference('const one = 1;\nconst one = 1;')), election.imports);
  const errors = compiled.kind === 'errors' ? compiled.errors.map(inEnglish) : [];
  expect(errors).toEqual(Array(2).fill(expect.stringContaining('`one` is declared twice')));
  expect(await errorsOf(appendToReference('declare const one: 1;\nconst one = 1;'))).toEqual([]);
});

test.each([
  ["const one = '日本語'；", '`；` (U+FF1B) only looks like `;`'],
  ['const one = “a”;', '`“` (U+201C) only looks like `"`'],
  ['const one = Math.max(1, 2）;', '`）` (U+FF09) only looks like `)`'],
  ['export const one = Math.maｘ(1);', '`ｘ` (U+FF58) only looks like `x`'],
  ['const one = 2 ー 1;', '`ー` (U+30FC) only looks like `-`'],
  ['export const one = 2 ≧ 1;', '`≧` (U+2267) only looks like `>=`'],
  ['if (1 ≦ 2) console.log(1);', '`≦` (U+2266) only looks like `<=`'],
  ["const one = 'a’;", "`’` (U+2019) only looks like `'`"],
  ['・・ a comment', '`・` (U+30FB) only looks like `/`'],
  ['export const one = Math.foo\u3000+ 1;', "Property 'foo' does not exist"],
  ['const one = \u2060 1;', 'an invisible character (U+2060)'],
  ["import { log } from 'console';", '`console` is a module of Node.js'],
  ["export const one = require('fs');", 'a stage cannot use require'],
])('the message for %s names the cause', async (line, message) => {
  expect(await errorsOf(appendToReference(line))).toEqual([expect.stringContaining(message)]);
});

test.for([
  ["// \u200b\nconst one: '日本語' | 1 = 1;\u200b", /:2:26 .*U\+200B/],
  ['const o\u200bne = 1;', /:1:8 .*U\+200B/],
  ['<<<<<<< HEAD\nlet a;\n=======\nlet b;\n>>>>>>> main', /:1:1 Git has left/],
  ['if (Math.PI) {\n<<<<<<< HEAD\nif (Math.E) {\n=======\n>>>>>>> main\n}', /:2:1 Git has left/],
] as const)('%j stops the grade with one error at its cause', async ([text, message]) => {
  const compiled = await typeCheck(submission(text), election.imports);
  expect(compiled.kind === 'errors' && compiled.errors.map(inEnglish)).toEqual([expect.stringMatching(message)]);
});

test('strings, comments and patterns can contain a zero-width space or a conflict marker', async () => {
  expect(await errorsOf("const all = ['\u200b', `\u200b\n=======\n`, /\u200b/]; /* \u200b\n<<<<<<< a */")).toEqual([]);
});

test('a full-width space is a space', async () => {
  expect(await errorsOf(appendToReference('export const\u3000one = 1;'))).toEqual([]);
});

test('a Japanese reader gets the compiler’s Japanese message, and the stored message stays English', async () => {
  vi.stubEnv('WEEKEND_LANG', 'ja');
  onTestFinished(() => void vi.unstubAllEnvs());
  const file = submission(replaceInReference('state.votedFor = from;', 'state.votedFor = state.foo;'));
  const compiled = await typeCheck(file, election.imports);
  const [warning] = (compiled.kind === 'compiles' && compiled.warnings) || [];
  expect(warning?.message).toMatch(/^Property 'foo' does not exist on type 'State'\. Check the spelling/);
  expect(translate(warning?.encodedMessage ?? '')).toMatch(/^プロパティ 'foo' .*つづりを確認/);
});

test('our own sentence replaces each bad translation of the compiler, and the English message stays the same', async () => {
  vi.stubEnv('WEEKEND_LANG', 'ja');
  onTestFinished(() => void vi.unstubAllEnvs());
  const text = `declare const kind: 'a', n: number, other: unknown; declare function log(n: number): void;
    kind === 'b';
    function open(): number { if (n) return 1; }
    async function late(): number { return 1; }
    const run: () => void = log;
    if (log(1)) n;
    (n < 1) ?? 2;
    null ?? 1;
    (1, 2);
    log(...[n].slice());
    ({ ...n });
    other.size;`;
  const compiled = await typeCheck(submission(text), election.imports);
  const warnings = (compiled.kind === 'compiles' && compiled.warnings) || [];
  const ids = Object.keys(problems).filter((id) => id.startsWith('quoted-'));
  expect(ids.filter((id) => !warnings.some(({ encodedMessage }) => encodedMessage.includes(id)))).toEqual([]);
  expect(warnings[0]?.message).toMatch(/^This comparison .* types '"a"' and '"b"' have no overlap\. Check/);
  expect(translate(warnings[0]?.encodedMessage ?? '')).toMatch(/^型 '"a"' と型 '"b"' .*等しくなることはありません/);
});

test.for(['    ', '\t'])(
  'a call of a handler without its object gets advice with the indentation %j',
  async (indent) => {
    const text = replaceInReference('state.currentTerm += 1;', 'onNewerTerm(state, 1, world);').replaceAll(
      '  ',
      indent,
    );
    expect(await errorsOf(text)).toEqual([expect.stringContaining('election.onNewerTerm')]);
  },
);

test('an abort ends a compiler that ignores SIGTERM', async () => {
  const spawned = channel('child_process');
  const children: ChildProcess[] = [];
  const record = (message: unknown): void => void children.push((message as { process: ChildProcess }).process);
  spawned.subscribe(record);
  onTestFinished(() => void spawned.unsubscribe(record));
  const abort = new AbortController();

  const file = submission(`export const x = ${'['.repeat(50_000)}${']'.repeat(50_000)};`);
  const checking = typeCheck(file, election.imports, { signal: abort.signal });
  const [compiler] = children as [ChildProcess];
  const kill = vi.spyOn(compiler, 'kill');
  abort.abort();

  expect(await checking).toMatchObject({ kind: 'unknown' });
  expect(kill).toHaveBeenCalledWith('SIGKILL');
});
