import { expect, test } from 'vitest';
import type { Operation } from '../history.ts';
import { type KvInput, type KvOutput, kvModel } from '../models/kv.ts';
import type { Model } from '../models/model.ts';
import { type RegisterInput, type RegisterOutput, registerModel } from '../models/register.ts';
import { linearizable } from './linearizable.ts';

const put = (process: number, key: string, value: string, call: number, at: number): Operation<KvInput, KvOutput> => ({
  process,
  input: { kind: 'put', key, value },
  call,
  completion: { kind: 'ok', at, output: null },
});
const append = (process: number, value: string, call: number, at: number): Operation<KvInput, KvOutput> => ({
  process,
  input: { kind: 'append', key: 'x', value },
  call,
  completion: { kind: 'ok', at, output: null },
});
const get = (
  process: number,
  key: string,
  output: string | null,
  call: number,
  at: number,
): Operation<KvInput, KvOutput> => ({
  process,
  input: { kind: 'get', key },
  call,
  completion: { kind: 'ok', at, output },
});

/**
 * Returns a history that is hard to check: many appends overlap, and only the last read shows that none of their orders
 * is possible.
 */
function hard(appends: number): Operation<KvInput, KvOutput>[] {
  const many = Array.from({ length: appends }, (_, index) => append(index, `${index}`, 0, 100));
  return [...many, get(appends, 'x', 'none of them', 101, 102)];
}

/** The key-value model without the functions that make fast checks possible. With it, the checker has to search. */
const { growth: _growth, access: _access, ...blindKv } = kvModel;

test('the proof describes the operations that have no order, and leaves out all others', () => {
  const verdict = linearizable(
    [
      put(1, 'x', 'a', 0, 1),
      put(2, 'y', 'b', 0, 1),
      put(2, 'x', 'c', 2, 3),
      get(3, 'y', 'b', 4, 5),
      get(3, 'x', 'a', 6, 7),
    ],
    kvModel,
  );
  expect(verdict.kind === 'illegal' && verdict.evidence).toEqual({
    rule: 'linearizability',
    operations: [0, 2, 4],
    words: [
      'No key-value store can return these results if each operation takes effect between its call and its completion. The other 2 operations do not change this:',
      '  process 1: put x "a", from 0 to 1',
      '  process 2: put x "c", from 2 to 3',
      '  process 3: get x → "a", from 6 to 7',
    ].join('\n'),
  });
});

test('a search that runs out of steps returns unknown, never ok', () => {
  const verdict = linearizable(hard(9), blindKv, { steps: 5_000 });
  expect(verdict).toMatchObject({ kind: 'unknown', ranOut: 'steps', steps: 5_000 });
  expect(verdict).toMatchObject({ words: expect.stringContaining('higher limit (`--steps`)') });
});

test('a search that runs out of memory returns unknown, never ok', () => {
  const verdict = linearizable(hard(9), blindKv, { bytes: 100_000 });
  expect(verdict).toMatchObject({ kind: 'unknown', ranOut: 'memory' });
  // No flag raises this limit.
  expect(verdict).toMatchObject({ words: expect.stringMatching(/memory\. Use a shorter history\.$/) });
});

test('equal histories need the same number of steps, so a budget gives the same verdict on every machine', () => {
  const steps = [1, 2, 3].map(() => linearizable(hard(6), blindKv).steps);
  expect(new Set(steps).size).toBe(1);
});

test('looking ahead to the value of a read avoids trying all orders of appends', () => {
  const appends = Array.from({ length: 40 }, (_, index) => append(index, `${index},`, index, 1_000));
  const order = appends.map((_, index) => `${(index * 7) % 40},`).join('');
  const verdict = linearizable([...appends, get(99, 'x', order, 1_001, 1_002)], kvModel);
  expect(verdict.kind).toBe('ok');
  expect(verdict.steps).toBeLessThan(5_000);
});

test('an illegal key ends the check before a hard key is finished', () => {
  const verdict = linearizable(
    [...hard(9), put(90, 'y', 'a', 0, 1), append(90, 'b', 2, 3), get(91, 'y', null, 4, 5)],
    blindKv,
  );
  expect(verdict.kind).toBe('illegal');
  expect(verdict.steps).toBeLessThan(20_000);
});

test('unique writes to a register need no search, even if many overlap', () => {
  const history: Operation<RegisterInput, RegisterOutput>[] = [];
  for (let index = 0; index < 20_000; index++)
    history.push({
      process: index,
      input: index % 2 === 0 ? { kind: 'write', value: index } : { kind: 'read' },
      call: index,
      completion: { kind: 'ok', at: index + 500, output: index % 2 === 0 ? null : index - 1 },
    });
  expect(linearizable(history, registerModel)).toEqual({ kind: 'ok', steps: 0 });
});

test('many writes with unknown outcome and few different values are checked quickly', () => {
  const crashed = Array.from(
    { length: 200 },
    (_, index): Operation<RegisterInput, RegisterOutput> => ({
      process: index,
      input: { kind: 'write', value: index % 3 },
      call: 0,
      completion: { kind: 'info' },
    }),
  );
  const reads = Array.from(
    { length: 60 },
    (_, index): Operation<RegisterInput, RegisterOutput> => ({
      process: 999,
      input: { kind: 'read' },
      call: 2 * index + 1,
      completion: { kind: 'ok', at: 2 * index + 2, output: index % 3 },
    }),
  );
  const verdict = linearizable([...crashed, ...reads], registerModel);
  expect(verdict.kind).toBe('ok');
  expect(verdict.steps).toBeLessThan(20_000);
});

test('states can be any plain data, and the order of their fields does not matter', () => {
  type State = Readonly<Record<string, number>>;
  const counters: Model<State, { add: string }, number> = {
    name: 'set of counters',
    initial: {},
    step: (state, { add }, answer) => {
      const { [add]: before = 0, ...others } = state;
      return answer === undefined || answer === before + 1 ? { ...others, [add]: before + 1 } : undefined;
    },
  };
  const both = ['a', 'b', 'c', 'd', 'e', 'f'].map((add, process) => ({
    process,
    input: { add },
    call: 0,
    completion: { kind: 'ok', at: 9, output: 1 } as const,
  }));
  const again = { process: 7, input: { add: 'a' }, call: 10, completion: { kind: 'ok', at: 11, output: 5 } as const };
  const verdict = linearizable([...both, again], counters);
  expect(verdict.kind).toBe('illegal');
  // The search reaches each of the 2^6 sets of added counters once. If it did not recognize equal states, it would try
  // every order of the additions.
  expect(verdict.steps).toBeLessThan(6 * 64 + 10);
});

test('a state that is not plain data is refused, because it cannot be compared', () => {
  const model: Model<Map<string, number>, string, null> = {
    name: 'map',
    initial: new Map(),
    step: (state) => new Map(state),
  };
  const history = [{ process: 1, input: 'a', call: 0, completion: { kind: 'ok', at: 1, output: null } as const }];
  expect(() => linearizable(history, model)).toThrow('Cannot compare a Map');
});

test('a completion before its call is refused, and the error names the operation', () => {
  expect(() => linearizable([put(3, 'x', 'a', 5, 4)], kvModel)).toThrow(
    'operation 0, of process 3, is called at 5 and completes at 4',
  );
});
