import { parseSource } from '@weekend/workshop/parse-source';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findForeignSyntax } from './rewrite-line.ts';

const lines: [string, string][] = [
  ['if (a !== null and a !== b) return;', 'if (a !== null && a !== b) return;'],
  ["if (a is None or a == 'x or y') {", "if (a == null || a == 'x or y') {"],
  ['if (a is not None) f(); // a and b', 'if (a != null) f();'],
  ['if (not message.success) return;', 'if (!message.success) return;'],
  ['if (not a < b) return;', 'if (!(a < b)) return;'],
  ['if (from not in state.role.votes) f();', 'if (!(from in state.role.votes)) f();'],
  ['if (key not in state.entries) f();', 'if (!(key in state.entries)) f();'],
  ["if a.kind == 'leader': return", "if (a.kind == 'leader') return"],
  ['if a < b and not c:', 'if (a < b && !c) {'],
  ['if (a < b):', 'if (a < b) {'],
  ['if !ok {', 'if (!ok) {'],
  ['if (a + 1) / 2 < b {', 'if ((a + 1) / 2 < b) {'],
  ['if (a) or (b) {', 'if ((a) || (b)) {'],
  ['if (a) {} elif (b) {', 'if (a) {} else if (b) {'],
  ['return a if a.time > b.time else b;', 'return a.time > b.time ? a : b;'],
  ['f({ pairs: [pair] if pair else [], index });', 'f({ pairs: pair ? [pair] : [], index });'],
  ['for peer in state.peers:', 'for (const peer of state.peers) {'],
  ['for key, value in all.items():', 'for (const [key, value] of all.items()) {'],
  ['for (const key, value of all) {', 'for (const [key, value] of all) {'],
  ['for (String peer : state.peers) {', 'for (const peer of state.peers) {'],
  ['for (const peer : state.peers) f();', 'for (const peer of state.peers) f();'],
  ['for (int i = 0; i < n; i++) {', 'for (let i = 0; i < n; i++) {'],
  ['next := last + 1', 'let next = last + 1'],
  ['boolean granted = true;', 'let granted = true;'],
  ['const a, b = x.a, x.b;', 'const [a, b] = [x.a, x.b];'],
  ['def count(state):', 'function count(state) {'],
  ['lock.run(lambda: f(cell));', 'lock.run(() => f(cell));'],
  ['all.find(lambda w: w.index == 1);', 'all.find((w) => w.index == 1);'],
  ['all.find(w -> w.index == 1);', 'all.find(w => w.index == 1);'],
  ['return Promise.all([task() for task in tasks]);', 'return Promise.all(tasks.map((task) => task()));'],
  ['kv.writes = [w for w in kv.writes if w is not writer];', 'kv.writes = kv.writes.filter((w) => w !== writer);'],
  ['const n = 1 + sum(1 for p in peers if match[p] >= i);', 'const n = 1 + peers.filter((p) => match[p] >= i).length;'],
  ['if (any(e.term > 1 for e in log)) f();', 'if (log.some((e) => e.term > 1)) f();'],
  ['role.next = {p: 0 for p in peers};', 'role.next = Object.fromEntries(peers.map((p) => [p, 0]));'],
  ['f(entries[first:], log[:n - 1]);', 'f(entries.slice(first), log.slice(0, n - 1));'],
  ['del log[n:]', 'log.splice(n)'],
  ['f({ **a }, *b);', 'f({ ...a }, ...b);'],
  ['world.save({ term = 1, vote = null });', 'world.save({ term: 1, vote: null });'],
  ["f(); # don't wait and see", "f(); // don't wait and see"],
  ['if (a not in (null, b)) f();', 'if (!(a in [null, b])) f();'],
  ['if (a.term => 1) f();', 'if (a.term >= 1) f();'],
  ['all.map((p) => { to: p, n: 1 });', 'all.map((p) => ({ to: p, n: 1 }));'],
  ["raise ValueError('no')", "throw new Error('no')"],
  ["raise new Error('no');", "throw new Error('no');"],
  ['raise ValueError', 'throw new Error()'],
  ['if (error !== null) raise error;', 'if (error !== null) throw error;'],
  ['if failed: raise errors[0]', 'if (failed) throw errors[0]'],
  ['raise first(errors);', 'throw first(errors);'],
  ['try {} except (e) {', 'try {} catch (e) {'],
  ['try {} except Exception as e {', 'try {} catch (e) {'],
  ['try {} except {', 'try {} catch (error) {'],
];

test.for(['raise = 1;', 'raise(term);', 'for (const raise of all) {', 'except(peer) {', 'except: peer,'])(
  'the name in %s is no keyword',
  (line) => expect(findForeignSyntax(line, 1)).toBeUndefined(),
);

test.for(lines)('%s becomes TypeScript', ([slip, right]) => {
  expect(findForeignSyntax(`f();\r\n\t${slip}\r\n`, 2)).toMatchObject({ start: 7, instead: right });
  expect(parseSource(`async function outer() {\n${right}\n${right.endsWith('{') ? '}' : ''}}`)).toBeDefined();
  expect(findForeignSyntax(right, 1)).toBeUndefined();
});

test.for([
  ['if (votes > nodes // 2) lead();', 'Math.floor(nodes / 2)'],
  ['if (votes > nodes // 2) {', 'Math.floor(nodes / 2)'],
  ['if (votes >= (peers.length + 1)//2 + 1) lead();', 'Math.floor((peers.length + 1) / 2)'],
  ['const index = held[held.length // 2];', 'Math.floor(held.length / 2)'],
])('%s is a division, although the compiler reports a later line', ([slip, right]) => {
  expect(findForeignSyntax(`${slip}\n\n\nf();`, 4)?.instead).toBe(right);
});

const tokens = [...new Set(lines.flatMap(([slip]) => slip.match(/\w+ ?|\W/g) ?? [])), '"', '`', '\\', '語', '😀'];
const anyText = fc.array(fc.constantFrom(...tokens), { maxLength: 30, size: 'max' }).map((each) => each.join(''));
const options = { seed: 1, numRuns: 500 };

test('a string or a comment never gets advice, and advice never changes a string', async () => {
  await fc.assert(
    fc.property(anyText, (text) => {
      const quoted = JSON.stringify(text);
      expect(findForeignSyntax(`f(${quoted}); // ${text}`, 1)).toBeUndefined();
      expect(findForeignSyntax(`/*\n${text.replaceAll('/', '')}\n*/`, 2)).toBeUndefined();
      expect(findForeignSyntax(`f(${quoted} or b);`, 1)?.instead).toBe(`f(${quoted} || b);`);
    }),
    options,
  );
});

test('advice for any text stays inside that text, and changes it', async () => {
  await fc.assert(
    fc.property(anyText, (text) => {
      const habit = findForeignSyntax(text, 1);
      if (!habit) return;
      expect(habit.end).toBeLessThanOrEqual(text.length);
      expect(habit.instead).not.toBe(text.slice(habit.start, habit.end));
      expect(habit.instead).not.toMatch(/\p{Private_Use}/u);
    }),
    options,
  );
});
