import { describe, expect, test } from 'vitest';
import type { Operation } from '../history.ts';
import { type KvInput, type KvOutput, kvModel } from '../models/kv.ts';
import { type BadPattern, type CausalLevel, causal } from './causal.ts';

type KvOperation = Operation<KvInput, KvOutput>;

/** Parses a history such as `p1: w x 1, r y 2`, with one line per process. `-` is the initial value. */
function parseHistory(text: string): KvOperation[] {
  return text.split('\n').flatMap((line) => {
    const [process = '', steps = ''] = line.trim().split(': ');
    return steps.split(', ').map((step, call): KvOperation => {
      const [kind, key = '', value = ''] = step.split(' ');
      const input = kind === 'w' ? ({ kind: 'put', key, value } as const) : ({ kind: 'get', key } as const);
      const output = kind === 'w' || value === '-' ? null : value;
      return { process, input, call: call * 2, completion: { kind: 'ok', at: call * 2 + 1, output } };
    });
  });
}

const allLevels: readonly CausalLevel[] = ['CC', 'CCv', 'CM'];

const cases: { title: string; history: string; expectedPatterns: Partial<Record<CausalLevel, BadPattern>> }[] = [
  {
    title:
      'two processes that see two unrelated writes in different orders: causal memory allows it, causal convergence does not',
    history: `p1: w x 1, r x 2
              p2: w x 2, r x 1`,
    expectedPatterns: { CCv: 'CyclicCF' },
  },
  {
    title:
      'a process that sees two unrelated writes first in one order, then in the other: only causal consistency allows it',
    history: `p1: w x 1
              p2: w x 2, r x 1, r x 2`,
    expectedPatterns: { CM: 'CyclicHB', CCv: 'CyclicCF' },
  },
  {
    title: 'a reply seen before the post that it answers',
    history: `p1: w post 1
              p2: r post 1, w reply 2
              p3: r reply 2, r post -`,
    expectedPatterns: { CC: 'WriteCOInitRead', CCv: 'WriteCOInitRead', CM: 'WriteCOInitRead' },
  },
  {
    title: 'a read of a write that is known to be replaced',
    history: `p1: w x 1, w x 2, w y 3
              p2: r y 3, r x 1`,
    expectedPatterns: { CC: 'WriteCORead', CCv: 'WriteCORead', CM: 'WriteCORead' },
  },
  {
    title: 'a value that was never written',
    history: 'p1: r x 7',
    expectedPatterns: { CC: 'ThinAirRead', CCv: 'ThinAirRead', CM: 'ThinAirRead' },
  },
  {
    title: 'two processes that each read what the other writes later',
    history: `p1: r x 1, w y 2
              p2: r y 2, w x 1`,
    expectedPatterns: { CC: 'CyclicCO', CCv: 'CyclicCO', CM: 'CyclicCO' },
  },
  {
    title: 'the initial value, though a write must have come before in the order that this process saw',
    history: `p1: w z 1, w x 1, w y 1
              p2: w x 2, r z -, r y 1, r x 2`,
    expectedPatterns: { CM: 'WriteHBInitRead' },
  },
  {
    title: 'concurrent writes that all processes see in the same order',
    history: `p1: w x 1
              p2: w x 2
              p3: r x 1, r x 2
              p4: r x 1, r x 2`,
    expectedPatterns: {},
  },
];

describe.each(cases)('$what', ({ history, expectedPatterns }) => {
  test.each(allLevels)('by %s', (level) => {
    const verdict = causal(parseHistory(history), kvModel, { level });
    expect(verdict.kind === 'illegal' ? verdict.evidence.rule : undefined).toBe(expectedPatterns[level]);
  });
});

test('the proof shows the chain from the missed write to the read, with a reason for each step', () => {
  const verdict = causal(
    parseHistory('p1: w post 1, w noise 5\np2: r post 1, w reply 2\np3: r reply 2, r post -'),
    kvModel,
  );
  expect(verdict.kind === 'illegal' && verdict.evidence.words.split('\n')).toEqual([
    'WriteCOInitRead: a write causally precedes a read of the same key, but the read returns the initial value:',
    '  process p1: put post "1", from 0 to 1',
    '    which is seen by',
    '  process p2: get post → "1", from 0 to 1',
    '    then, in the same process',
    '  process p2: put reply "2", from 2 to 3',
    '    which is seen by',
    '  process p3: get reply → "2", from 0 to 1',
    '    then, in the same process',
    '  process p3: get post → nothing, from 2 to 3',
  ]);
});

test('the proof of a cycle shows for each conflict what its read knew', () => {
  const verdict = causal(parseHistory('p1: w x 1, r x 2\np2: w x 2, r x 1'), kvModel, { level: 'CCv' });
  const words = verdict.kind === 'illegal' ? verdict.evidence.words : '';
  expect(words.match(/this is why the earlier write comes before the read/g)).toHaveLength(2);
});

test('a history is unknown if a read could have seen either of two equal writes', () => {
  const verdict = causal(parseHistory('p1: w x 1\np2: w x 1\np3: r x 1'), kvModel);
  expect(verdict).toMatchObject({ kind: 'unknown', ranOut: 'data' });
});

test('a history is unknown if it has operations other than plain reads and writes', () => {
  const append: KvOperation = {
    process: 1,
    input: { kind: 'append', key: 'x', value: 'a' },
    call: 0,
    completion: { kind: 'ok', at: 1, output: null },
  };
  expect(causal([append], kvModel)).toMatchObject({ kind: 'unknown', ranOut: 'data' });
});

test('a write with unknown outcome that was read comes after the earlier operations of its process, but not before the later ones', () => {
  const before = parseHistory('p1: w x 1, w y 2, r y -').map((operation, index) =>
    index === 1 ? { ...operation, completion: { kind: 'info' } as const } : operation,
  );
  expect(causal([...before, ...parseHistory('p2: r y 2, r x 1')], kvModel).kind).toBe('ok');
  expect(causal([...before, ...parseHistory('p2: r y 2, r x -')], kvModel).kind).toBe('illegal');
});

test('the limits for memory and steps are kept', () => {
  const history = parseHistory(cases[1]?.history ?? '');
  expect(causal(history, kvModel, { bytes: 10 })).toMatchObject({ kind: 'unknown', ranOut: 'memory' });
  expect(causal(history, kvModel, { level: 'CM', steps: 10 })).toMatchObject({ kind: 'unknown', ranOut: 'steps' });
});
