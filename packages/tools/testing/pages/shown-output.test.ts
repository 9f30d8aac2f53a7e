import { expect, test } from 'vitest';
import { findMissingLines, isShownFailure } from './shown-output.ts';

const status = `
  node  role      term  leader  status page
  n1    stopped
  n2    leader    2     n2      http://127.0.0.1:8081/status
  n3    follower  2     n2      http://127.0.0.1:8082/status

The cluster continues to run (see "status"). It
keeps its data.
`;

test.each([
  ['the same text', status, status],
  ['other numbers, names and spaces', 'node5 leader 17 node5 http://127.0.0.1:21004/status', status],
  ['rows in another order', 'n1 follower …\nn2 leader …\nn3 stopped', status],
  ['gaps', 'node role … page\n  …\n… its data.', status],
  ['a sentence that wraps elsewhere', 'The cluster continues\nto run (see "status"). It keeps\nits data.', status],
  ['Japanese that wraps elsewhere', 'ノードは 3 個\nです。', 'ノードは 3\n個です。'],
  ['fractions and thousands', '4.29 s, 1,200 ms', '12 s, 987 ms'],
  ['a Japanese row', 'node1 フォロワー 2 node5 3 4 中 3', 'node2 フォロワー 11 node1 4 4 中 4'],
  ['a real term', '5.12 s n4 is leader in\nterm 4, and', '10.00 s n1 is leader in term 12, and'],
  ['a line of a log', '… n1 commit term=1 index=1', '10:00:00.123 n3 commit term=2 index=3'],
  ['a real index', '(keys: 1, log index: 8).', '(keys: 1, log\nindex: 10).'],
  ['the indexes of a key', '"CreateIndex":14,"ModifyIndex":14', '"CreateIndex":15,"ModifyIndex":15'],
  ['another id', '"adf4238a-882b-9ddc-4a9d-5b6758e4159e"', '"12345678-aaaa-4bbb-8ccc-0123456789ab"'],
  ['another hash', 'raft-weekend-0a1b2c3d_n1', 'raft-weekend-ffee9911_n2'],
  ['indented JSON, without a final newline', '{\n  "Key": "a"\n}\n', '{"Key":"a"}'],
])('accepts %s', (_, shown, real) => {
  expect(findMissingLines(shown, real)).toEqual([]);
});

test.each([
  ['a renamed column', 'role', 'state'],
  ['a removed column', 'term  ', ''],
  ['a new first column', 'node ', 'zone node '],
  ['a new last column', 'status page', 'status page  snapshot'],
  ['swapped columns', 'term  leader', 'leader  term'],
  ['a missing number', 'leader    2', 'leader'],
  ['another role', 'follower', 'candidate'],
  ['a changed sentence', 'keeps', 'deletes'],
  ['changed punctuation', 'data.', 'data?'],
])('finds %s, and names only its line', (_, before, after) => {
  expect(findMissingLines(status, status.replace(before, after))).toEqual([expect.stringContaining(before)]);
});

test.each([
  ['70 of 100 points', '0 of 100 points'],
  ['… 0 of 100 points', 'Step 3 70 of 100 points'],
  ['100 点中 70 点', '100 点中 0 点'],
  ['(keys: 1, log index: 8)', '(keys: 0, log index: 8)'],
  ['a leader needs 2. Not running: n1', 'a leader needs 3. Not running: n1'],
  ['n1 voted for n2 in term 5.', 'n1 voted for n2 in term 4.'],
  ['saves currentTerm=5', 'saves currentTerm=4'],
  ['"LockIndex": 0', '"LockIndex": 1'],
  ['HTTP/1.1 200 OK', 'HTTP/1.1 201 OK'],
  ['127.0.0.1:8080', '0.0.0.0:8080'],
  ['5 steps', '6 steps'],
  ['1 23', '12 3'],
])('compares the numbers that are equal in each run: %s', (shown, real) => {
  expect(findMissingLines(shown, shown)).toEqual([]);
  expect(findMissingLines(shown, real)).toEqual([shown]);
});

test('a line must be printed as often as it is shown', () => {
  expect(findMissingLines('hello\nhello\nhello', 'hello\nerror\nhello')).toEqual(['hello']);
});

test('the words around a gap must match', () => {
  expect(findMissingLines('n1 learner …', status)).toEqual(['n1 learner …']);
});

test('a sentence matches itself at all pairs of widths, but not with a changed word', () => {
  const sentence = 'n1 voted for node2 in term 15. But (on its disk) `votedFor` is [null], after 1,200.5 ms.';
  const wrap = (text: string, width: number): string => text.replaceAll(new RegExp(`(.{${width}}\\S*) `, 'g'), '$1\n');
  const widths = [1, 7, 13, 29, 47, 100];
  for (const shown of widths.map((width) => wrap(sentence, width)))
    for (const width of widths) {
      expect(findMissingLines(shown, wrap(sentence, width))).toEqual([]);
      expect(findMissingLines(shown, wrap(sentence.replace('disk', 'log'), width))).not.toEqual([]);
    }
});

test.each([
  ['✘ Step 3 does not pass.', '✘ Step 3 does not pass.', true],
  ['Nothing commits: …', `${status}Nothing commits: the cluster has no leader.`, true],
  [status, `${status}Nothing commits: the cluster has no leader.`, false],
  ['Nothing commits: …', 'TypeError: another command of the block has crashed', false],
])('a failure is expected only if the page shows it and the command prints it: %#', (shown, real, expected) => {
  expect(isShownFailure(shown, real)).toBe(expected);
});
