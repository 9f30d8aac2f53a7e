import { expect, test } from 'vitest';
import { emptyLocks } from '../locks/lock-state.ts';
import { bootedState, type State } from '../state.ts';
import type { Answer, Pair } from './client-messages.ts';
import { completeReply } from './client-replies.ts';
import { maxReplySize, sizeOfPairs } from './reply-size.ts';

const id = { session: null, seq: 1 };
const pair = (key: string, value = ''): Pair => ({ key, value, flags: 0, createIndex: 1, modifyIndex: 1 });
const read = (pairs: Pair[], lastContact: number | null = 5): Answer => ({
  kind: 'read',
  pairs,
  index: 1,
  knownLeader: true,
  lastContact,
});
const complete = (answer: Answer, fields: Partial<State> = {}) =>
  completeReply({ ...bootedState('n1', [], {}), ...fields }, { kind: 'Reply', id, answer });

test('a read shows the locks of its keys, and the real time since the last contact', () => {
  const lock = { session: 's', lockIndex: 2 };
  const fields = {
    clusterTimeoutFactor: 3,
    locks: { ...emptyLocks(), locks: [{ key: 'a', createIndex: 1, ...lock }] },
  };
  expect(complete(read([pair('a'), pair('b')]), fields)).toEqual({
    kind: 'Reply',
    id,
    answer: read([{ ...pair('a'), lock }, pair('b')], 15),
  });
  for (const answer of [read([], null), { kind: 'unknown' } as const])
    expect(complete(answer, fields).answer).toEqual(answer);
  expect(complete(read([pair('a')])).answer).toEqual(read([pair('a')]));
});

test('each key of a list counts 100 bytes more, also if the list has only names', () => {
  const names = (count: number) => read(Array(count).fill(pair('k'.repeat(924))));
  expect([8_192, 8_193].map((count) => complete(names(count)).answer.kind)).toEqual(['read', 'too-large']);
});

test('a result above the limit is replaced by its size', () => {
  const ofSize = (size: number) => read([pair('a', 'x'.repeat(size - sizeOfPairs([pair('a')])))]);
  expect(complete(ofSize(maxReplySize)).kind).toBe('Reply');
  expect(complete(ofSize(maxReplySize + 1))).toEqual({
    kind: 'NodeReply',
    id,
    answer: { kind: 'too-large', size: maxReplySize + 1 },
  });
});
