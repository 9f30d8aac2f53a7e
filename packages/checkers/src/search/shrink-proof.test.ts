import { expect, test } from 'vitest';
import { picture } from '../display/picture.ts';
import type { History } from '../history.ts';
import { check } from '../level.ts';
import { type RegisterInput, type RegisterOutput, registerModel } from '../models/register.ts';
import { wholeHistory } from './part.ts';
import { shrinkProof } from './shrink-proof.ts';

/** One client writes one of several `values` and reads it, again and again. The read at `wrong` returns the previous value. */
const withStaleRead = (length: number, values: number, wrong: number): History<RegisterInput, RegisterOutput> =>
  Array.from({ length }, (_, at) => {
    const value = (Math.floor(at / 2) - (at === wrong ? 1 : 0)) % values;
    const isRead = at % 2 === 1;
    return {
      process: 0,
      input: isRead ? { kind: 'read' } : { kind: 'write', value },
      call: 2 * at,
      completion: { kind: 'ok', at: 2 * at + 1, output: isRead ? value : null },
    };
  });

test.each(['linearizable', 'sequential'] as const)('%s: a long proof begins with the wrong read', (level) => {
  const history = withStaleRead(260, 3, 191);
  const verdict = check(history, registerModel, level);
  const lines = verdict.kind === 'illegal' ? verdict.evidence.words.split('\n') : [];
  expect(lines[1]).toBe('  process 0: read → 1, from 382 to 383');
  expect(lines.at(-1)).toContain('The list begins where the search for an order failed.');
  expect(picture(history, registerModel, verdict)).toContain(lines.at(-1));
});

test('a short proof in a long history is found, and stays in the order of its calls', () => {
  const history: History<RegisterInput, RegisterOutput> = [
    ...withStaleRead(4_000, 5, -1),
    { process: 1, input: { kind: 'read' }, call: 9_000, completion: { kind: 'ok', at: 9_001, output: null } },
  ];
  const verdict = check(history, registerModel, 'linearizable');
  expect(verdict.kind === 'illegal' && verdict.evidence.operations).toEqual([3_999, 4_000]);
});

test('makes no attempt after the budget is spent', () => {
  const history = withStaleRead(1_000, 5, 999);
  const limits: number[] = [];
  const proof = shrinkProof(history, registerModel, wholeHistory(history, registerModel), (_, { steps }) => {
    limits.push(steps);
    return { isIllegal: false, steps };
  });
  expect(Math.min(...limits)).toBeGreaterThan(0);
  expect(proof).toHaveLength(1_000);
});
