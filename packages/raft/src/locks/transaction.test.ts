/** Tests the condition of each verb, and the writes that a transaction passes to stage 05. */
import { expect, test } from 'vitest';
import type { Pair, Write } from '../kv/client-messages.ts';
import { maxReplySize, sizeOfPairs } from '../kv/reply-size.ts';
import { KeyDraft } from './key-draft.ts';
import type { KeyOperation, LockSession } from './lock-messages.ts';
import { emptyLocks } from './lock-state.ts';
import { runOperations } from './transaction.ts';

const stored = (key: string, value = 'old'): Pair => ({ key, value, flags: 0, createIndex: 2, modifyIndex: 3 });

/**
 * Runs operations such as `lock k/held s` in entry 9. Their last word is the session and the index. The session `s` holds `k/held`,
 * `k/plain` has lost its lock, and `delayed` has a lock delay.
 */
function run(
  text: string,
  fields: Partial<KeyOperation> = {},
  pairs = ['a', 'k/held', 'k/plain'].map((key) => stored(key)),
) {
  const locks = {
    ...emptyLocks(),
    time: 10,
    sessions: ['other', 's'].map((key) => ({ key }) as LockSession),
    locks: [
      { key: 'k/held', createIndex: 2, session: 's', lockIndex: 4 },
      { key: 'k/plain', createIndex: 1, session: 's', lockIndex: 7 },
    ],
    delays: [
      { key: 'delayed', until: 11 },
      { key: 'new', until: 10 },
    ],
  };
  const operations = text.split(', ').map((each) => {
    const [verb, key, session = ''] = each.split(' ');
    return { verb, key, session, index: Number(session), value: 'new', flags: 1, ...fields } as KeyOperation;
  });
  const draft = new KeyDraft(pairs, locks, 9);
  return { ...runOperations(draft, locks, operations), commit: () => draft.commit(), locks };
}

const format = ({ key, value, flags, createIndex, modifyIndex, lock }: Pair): string =>
  `${key}=${value}/${flags} ${createIndex}-${modifyIndex} ${lock?.session}:${lock?.lockIndex}`;

const formatWrite = (write: Write): string =>
  write.kind === 'put'
    ? `${write.key}=${write.value}/${write.flags}`
    : `${write.kind} ${'key' in write ? write.key : write.prefix}`;

test.each([
  ['set new', 'new=/1 9-9 null:0', 'new=new/1'],
  ['set k/held', 'k/held=/1 2-9 s:4', 'k/held=new/1'],
  ['cas a 3', 'a=/1 2-9 null:0', 'a=new/1'],
  ['cas new 0', 'new=/1 9-9 null:0', 'new=new/1'],
  ['lock new s', 'new=/1 9-9 s:1', 'new=new/1'],
  ['lock k/held s', 'k/held=/1 2-9 s:4', 'k/held=new/1'],
  ['lock k/plain other', 'k/plain=/1 2-9 other:1', 'k/plain=new/1'],
  ['unlock k/held s', 'k/held=/1 2-9 null:4', 'k/held=new/1'],
  ['get a, get-or-empty a', 'a=old/0 2-3 null:0, a=old/0 2-3 null:0', ''],
  ['get-or-empty new', 'new=/0 0-0 undefined:undefined', ''],
  ['check-index a 3, check-session a, check-not-exists new', 'a=/0 2-3 null:0, a=/0 2-3 null:0', ''],
  ['check-session k/held s', 'k/held=/0 2-3 s:4', ''],
  ['delete a, delete new, delete-cas k/held 3, delete-cas new 5, check-not-exists a', '', 'delete a, delete k/held'],
  ['set new, delete new, delete-tree b', 'new=/1 9-9 null:0', ''],
  ['delete-tree a, get-tree k/', 'k/held=old/0 2-3 s:4, k/plain=old/0 2-3 null:0', 'delete-tree a'],
  ['delete k/held, set k/held', 'k/held=/1 9-9 null:0', 'delete k/held, k/held=new/1'],
  ['set k/a, set b, delete-tree k/, get-tree k/', 'k/a=/1 9-9 null:0, b=/1 9-9 null:0', 'delete-tree k/, b=new/1'],
])('%s', (text, expected, writes) => {
  const { results, errors, commit } = run(text);
  expect([errors, results.map(format).join(', '), commit().map(formatWrite).join(', ')]).toEqual([
    [],
    expected,
    writes,
  ]);
});

test.each([
  [
    'conflict',
    'cas a 2, cas a 0, cas new 3, delete-cas a 2, get new, check-not-exists a, check-index a 2, check-index new 0',
  ],
  ['conflict', 'lock k/held other, lock delayed s, unlock k/held other, unlock k/plain s, unlock new s'],
  ['conflict', 'check-session k/held other, check-session k/held, check-session new'],
  ['invalid', 'lock a, lock a unknown, unlock a'],
])('each of these operations is reported as %s: %s', (reason, text) => {
  const { results, errors, commit } = run(text);
  expect(errors).toEqual(
    text.split(', ').map((_, operation) => ({ operation, reason, what: expect.stringMatching(/key "|session/) })),
  );
  expect([results, commit()]).toEqual([[], []]);
});

test('an error of the node itself is not reported as a failed operation', () => {
  expect(() => run('unknown-verb a')).toThrow(TypeError);
});

test('a tree has the changes of the same transaction, in order', () => {
  const { results } = run('set k/z, set b, set k/a, delete k/held, get-tree k/');
  expect(results.slice(3).map(({ key, value }) => key + value)).toEqual(['k/anew', 'k/plainold', 'k/znew']);
});

test.each([
  ['lock a s, set b', 'a:s:2 k/held:s:2 k/plain:s:1'],
  ['unlock k/held s', 'k/held:null:2 k/plain:s:1'],
  ['delete k/held', 'k/plain:s:1'],
  ['delete-tree k/p', 'k/held:s:2'],
  ['delete-tree k/', ''],
])('%s leaves the locks %s', (text, expected) => {
  const { commit, locks } = run(text);
  commit();
  expect(locks.locks.map(({ key, session, createIndex }) => `${key}:${session}:${createIndex}`).join(' ')).toBe(
    expected,
  );
});

test('a tree that is too large has at least as many keys as the limit, also after deletions', () => {
  const draft = new KeyDraft(
    [...'abcdef'].map((key) => stored(key)),
    emptyLocks(),
    9,
  );
  draft.delete('a');
  expect(draft.findTree('', 2).map(({ key }) => key)).toEqual(['b', 'c']);
});

test('a change of only the lock gives the key a new index, also with a stage that ignores equal values', () => {
  const writes = (text: string, value: string, flags: number, before = flags) =>
    run(text, { value, flags }, [{ ...stored('k/held'), flags: before }])
      .commit()
      .map(formatWrite)
      .join()
      .replaceAll('k/held=', '');
  expect([writes('unlock k/held s', 'old', 0), writes('unlock k/held s', 'old', 5)]).toEqual([
    'old/1,old/0',
    'old/0,old/5',
  ]);
  expect([
    writes('lock k/held s', 'old', 0),
    writes('unlock k/held s', 'new', 0),
    writes('unlock k/held s', 'old', 1, 0),
  ]).toEqual(['old/0', 'new/0', 'old/1']);
});

test('a transaction ends when it has read more than a reply can hold', () => {
  const half = stored('a', 'x'.repeat(maxReplySize / 2 - sizeOfPairs([stored('a', '')])));
  expect(run('get a, get a, get new, get new', {}, [half]).errors).toHaveLength(2);
  expect(run('get a, get a, get a, get a', {}, [half]).errors).toEqual([
    { operation: 2, reason: 'invalid', what: expect.stringContaining('reads too much') },
  ]);
});
