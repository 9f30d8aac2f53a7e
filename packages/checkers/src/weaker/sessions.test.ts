import { describe, expect, test } from 'vitest';
import type { Operation } from '../history.ts';
import { check, levels } from '../level.ts';
import { type KvInput, type KvOutput, kvModel } from '../models/kv.ts';
import { type RegisterInput, type RegisterOutput, registerModel } from '../models/register.ts';
import { causal } from './causal.ts';
import { convergent } from './convergent.ts';
import { session, sessionGuarantees } from './sessions.ts';

type KvOperation = Operation<KvInput, KvOutput>;

/**
 * Parses lines such as `1 put x a` or `2 get x -`, one operation after the other. The number is the process, `-` a
 * missing value.
 */
function story(...lines: readonly string[]): KvOperation[] {
  return lines.map((line, index): KvOperation => {
    const [process = '', kind, key = '', value = ''] = line.split(' ');
    const input = kind === 'put' ? ({ kind, key, value } as const) : ({ kind: 'get', key } as const);
    const output = kind === 'put' || value === '-' ? null : value;
    return { process, input, call: index * 2, completion: { kind: 'ok', at: index * 2 + 1, output } };
  });
}

const brokenGuarantees = (history: KvOperation[]): string[] =>
  sessionGuarantees.filter((guarantee) => session(history, kvModel, guarantee).kind === 'illegal');

describe('each guarantee has a history that violates it', () => {
  test('read your writes: a client puts a value, then reads from a replica that does not have it yet', () => {
    expect(brokenGuarantees(story('1 put x a', '1 get x -'))).toEqual(['read your writes']);
    expect(brokenGuarantees(story('1 put x a', '1 put x b', '1 get x a'))).toEqual(['read your writes']);
  });

  test('monotonic reads: a client reads a value, then nothing from a replica that does not have it yet', () => {
    expect(brokenGuarantees(story('1 put x a', '2 get x a', '2 get x -'))).toEqual(['monotonic reads']);
  });

  test('monotonic reads: a client reads one value, then another, then the first one again', () => {
    expect(brokenGuarantees(story('1 put x a', '2 put x b', '3 get x a', '3 get x b', '3 get x a'))).toEqual([
      'monotonic reads',
    ]);
  });

  test('monotonic writes: the second write of a client is visible before the first', () => {
    expect(brokenGuarantees(story('1 put x a', '1 put y b', '2 get y b', '2 get x -'))).toEqual(['monotonic writes']);
  });

  test('writes follow reads: a reply is visible before the post that it answers', () => {
    const history = story('1 put post a', '2 get post a', '2 put reply b', '3 get reply b', '3 get post -');
    expect(brokenGuarantees(history)).toEqual(['writes follow reads']);
  });
});

test('the proof shows the write, how the client knew it, and the read that missed it', () => {
  const history = story('1 put post a', '2 get post a', '2 put reply b', '3 get reply b', '3 get post -');
  const verdict = session(history, kvModel, 'writes follow reads');
  expect(verdict.kind === 'illegal' && verdict.evidence.operations).toEqual([0, 1, 2, 3, 4]);
});

test('a client that sees no new writes violates no guarantee', () => {
  expect(brokenGuarantees(story('1 put x a', '2 get x -', '2 get x -'))).toEqual([]);
});

test('two replicas that order unrelated writes differently violate no guarantee', () => {
  const history = story('1 put x a', '2 put x b', '3 get x a', '3 get x b', '4 get x b', '4 get x a');
  expect(brokenGuarantees(history)).toEqual([]);
});

test('a write with unknown outcome may be missed by its own process, but not by a process that has seen it', () => {
  const [put, ...reads] = story('1 put x a', '1 get x -', '2 get x a', '2 get x -');
  const history = [{ ...(put as KvOperation), completion: { kind: 'info' } as const }, ...reads];
  expect(brokenGuarantees(history)).toEqual(['monotonic reads']);
});

test('the result is unknown if the causal order has a cycle', () => {
  const history = story('1 get x a', '1 put y b', '2 get y b', '2 put x a');
  expect(causal(history, kvModel)).toMatchObject({ kind: 'illegal' });
  expect(session(history, kvModel, 'monotonic reads')).toMatchObject({ kind: 'unknown', ranOut: 'data' });
});

describe('convergence', () => {
  const written = story('1 put x a', '2 put x b');
  const withLateReads = (...lines: readonly string[]): KvOperation[] => [
    ...written,
    ...story('9 get z -', '9 get z -', '9 get z -', ...lines).slice(3),
  ];

  test('all late reads agree on a value that was written', () => {
    expect(convergent(withLateReads('3 get x b', '4 get x b'), kvModel, 5).kind).toBe('ok');
  });

  test('late reads that differ prove that the replicas differ', () => {
    const verdict = convergent(withLateReads('3 get x b', '4 get x a'), kvModel, 5);
    expect(verdict.kind === 'illegal' && verdict.evidence.operations).toEqual([2, 3]);
  });

  test('late reads that agree on a value that was never written do not converge', () => {
    expect(convergent(withLateReads('3 get x c', '4 get x c'), kvModel, 5).kind).toBe('illegal');
    expect(convergent(withLateReads('3 get x -', '4 get x -'), kvModel, 5).kind).toBe('illegal');
  });

  test('without a late read the result is unknown', () => {
    expect(convergent(written, kvModel, 5)).toMatchObject({ kind: 'unknown', ranOut: 'data' });
  });

  test('a write after `quietSince` is an error of the caller', () => {
    expect(convergent(withLateReads('3 put x c', '4 get x c'), kvModel, 5)).toMatchObject({
      kind: 'unknown',
      ranOut: 'data',
    });
  });
});

test('a history that satisfies one level satisfies all weaker ones', () => {
  const write = (process: number, value: number, call: number): Operation<RegisterInput, RegisterOutput> => ({
    process,
    input: { kind: 'write', value },
    call,
    completion: { kind: 'ok', at: call + 1, output: null },
  });
  const stale: Operation<RegisterInput, RegisterOutput>[] = [
    write(1, 1, 0),
    { process: 2, input: { kind: 'read' }, call: 2, completion: { kind: 'ok', at: 3, output: null } },
  ];
  const satisfiedLevels = levels.filter((level) => check(stale, registerModel, level).kind === 'ok');
  expect(satisfiedLevels).toEqual(levels.slice(1));
});
