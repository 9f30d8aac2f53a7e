import { expect, test } from 'vitest';
import { tokenize } from './tokenize.ts';

test('English is split into words', () => {
  expect(tokenize("Raft's leader, elected.")).toEqual(['raft', 's', 'leader', 'elected']);
});

test('the name of an identifier is also found by its parts', () => {
  expect(tokenize('commitIndex')).toEqual(['commitindex', 'commit', 'index']);
});

test('Japanese is split into characters and pairs, so that a word in the middle of a sentence is found', () => {
  const sentence = tokenize('新しいリーダーが選挙で選ばれる');
  for (const token of tokenize('選挙')) expect(sentence).toContain(token);
  for (const token of tokenize('リーダー')) expect(sentence).toContain(token);
  expect(sentence).not.toContain('者');
});

test('two words that are written together are also found where they are separate', () => {
  const sentence = tokenize('リーダーを選ぶ選挙');
  expect(tokenize('リーダー選挙').filter((token) => !sentence.includes(token))).toEqual([]);
});

test('a text in both languages is split where the language changes', () => {
  expect(tokenize('Raftの任期')).toEqual(['raft', 'の', '任', '任期', '期']);
});
