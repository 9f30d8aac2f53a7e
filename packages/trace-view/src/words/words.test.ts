import { expect, test } from 'vitest';
import * as en from './en.ts';
import { describeEvent, describeFacts, describeMessage, describeRole } from './index.ts';
import * as ja from './ja.ts';

const request = { kind: 'RequestVote', term: 5, candidateId: 'n2', lastLogIndex: 4, lastLogTerm: 3 };

test('a message has a sentence, details and a label', () => {
  expect(describeMessage({ from: 'n2', to: 'n1', message: request }, 'en')).toEqual({
    sentence: 'n2 asks n1 for a vote in term 5',
    details: 'lastLogIndex 4, lastLogTerm 3',
    label: 'vote request, term 5',
  });
  expect(describeMessage({ from: 'n2', to: 'n1', message: request }, 'ja').sentence).toBe(
    'n2 が n1 にターム 5 の投票を依頼',
  );
});

test.for([
  [1, 'en', 'entry 1, sent in term 4', 'entry term 2'],
  [2, 'en', 'entries 1–2, sent in term 4', 'entry terms [2, 2]'],
  [1, 'ja', 'エントリ 1（ターム 4 で送信）', 'エントリのターム 2'],
  [0, 'en', 'heartbeat, term 4', ''],
] as const)(
  '%i entries of term 2 keep their term in a message of term 4 (%s)',
  ([length, language, label, details]) => {
    const entries = Array.from({ length }, () => ({ term: 2 }));
    const message = { kind: 'AppendEntries', term: 4, prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: 0 };
    expect(describeMessage({ from: 'n3', to: 'n1', message }, language)).toMatchObject({ label, details });
  },
);

test('an empty session and an empty value are visible', () => {
  const message = { kind: 'Request', id: { session: '', seq: 1 }, ask: { kind: 'put', key: 'x', value: '' } };
  expect(describeEvent({ kind: 'drop', why: 'lost', id: 1, from: 'c1', to: 'n1', message }, 'en')).toBe(
    'c1 asks n1 to put x = "" (session "", request 1). The message is lost',
  );
});

test.each([{ kind: 'AppendEntries' }, { kind: 'Hello' }, { kind: 'constructor' }])(
  '%j is named by its kind',
  (message) => {
    expect(describeMessage({ from: 'a', to: 'b', message }, 'en').sentence).toBe(
      `a sends the message ${message.kind} to b`,
    );
  },
);

test('a node is described by its facts, and a malformed one by none', () => {
  const role = { kind: 'leader', matchIndex: { n2: 1 } } as const;
  const state = { currentTerm: 2, votedFor: 'n1', log: [{ term: 2 }], role, commitIndex: 1, configurations: [] };
  expect(Object.values(describeFacts(state, 'en')).join(', ')).toBe(
    'leader of term 2, voted for n1, log terms [2], commitIndex 1, matchIndex[n2] 1',
  );
  expect(describeRole('n1', state, 'en')).toBe('n1 becomes the leader of term 2');
  expect(describeFacts({ role: null }, 'en')).toEqual({});
});

test('both languages show the same values', () => {
  const placeholders = ({ messages, phrases }: typeof ja) =>
    Object.entries({
      ...Object.fromEntries(Object.entries(messages).map(([id, texts]) => [`message ${id}`, texts])),
      ...phrases,
    })
      .map(([id, texts]) => [
        id,
        [texts].flat().map((text) =>
          String(text)
            .match(/\{\w+\}/g)
            ?.sort(),
        ),
      ])
      .sort();
  expect(placeholders(ja)).toEqual(placeholders(en));
});
