import type { Shape, Trace } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { drawLayout, layOut } from './index.ts';

const node = (role: string, currentTerm: number, more = {}) => ({
  role: { kind: role },
  currentTerm,
  votedFor: null,
  log: [],
  commitIndex: 0,
  configurations: [],
  ...more,
});
const entry = (term: unknown, value: unknown) => ({
  term,
  command: { kind: 'write', write: { kind: 'put', key: 'x', value } },
});
const boot = (name: string, state = node('follower', 0)) => ({ kind: 'boot', node: name, saved: {}, state });
const request = (term: number) => ({ kind: 'RequestVote', term, lastLogIndex: 0, lastLogTerm: 0 });
const vote = (term: number) => ({ kind: 'RequestVoteReply', term, voteGranted: true });
const heartbeat = { kind: 'AppendEntries', term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
const event = (kind: string) => (id: number, from: string, to: string, message: unknown, state?: object) => ({
  kind,
  id,
  from,
  to,
  message,
  state,
});
const [send, deliver] = [event('send'), event('deliver')];
const traceOf = (...events: object[]) => events.map((each, at) => ({ at, ...each })) as unknown as Trace<Shape>;

/** Returns the text of each row, as a screen reader gets it. */
const rows = (trace: Trace<Shape>, options = {}) =>
  drawLayout(layOut(trace, options), { language: 'en', ...options })
    .split('<span class="lanes-row"')
    .slice(1)
    .map((row) =>
      `<${row}`
        .replace(/<p class.*/s, '')
        .replaceAll('</span>', ' ')
        .replaceAll(/<.*?>/g, '')
        .replaceAll(/\s+/g, ' ')
        .trim(),
    );

const secondVote = traceOf(
  boot('n1', node('follower', 4)),
  deliver(0, 'n2', 'n1', request(5), node('follower', 5, { votedFor: 'n2' })),
  send(1, 'n1', 'n2', vote(5)),
  deliver(0, 'n3', 'n1', request(5), node('follower', 5, { votedFor: 'n3' })),
  send(2, 'n1', 'n3', vote(5)),
);

test('shows each request, the change that it causes, the reply, and the deciding event', () => {
  expect(rows(secondVote, { deciding: 3, verdict: 'expected: refused' })).toEqual([
    'n1: follower in term 4 · no vote',
    'n2 → n1: vote request, term 5 the candidate’s log is empty',
    'n1: follower in term 5 · voted for n2',
    'n1 → n2: vote granted, term 5',
    'n3 → n1: vote request, term 5 the candidate’s log is empty',
    'n1: voted for n3',
    'n1 → n3: vote granted, term 5',
    '✘ expected: refused',
  ]);
  expect(layOut(secondVote).lanes).toEqual(['n2', 'n1', 'n3']);
});

test('a run without a deciding event shows its captions in their places, and ends with the verdict', () => {
  const captions = [0, 2, 9].map((event) => ({ event, text: `at ${event}` }));
  const shown = rows(secondVote, { captions, verdict: 'No progress' });
  expect([shown[0], shown[5], ...shown.slice(-2)]).toEqual(['at 0', 'at 2', 'at 9', '✘ No progress']);
});

test('a layout survives JSON, and can then be drawn in Japanese', () => {
  const html = drawLayout(JSON.parse(JSON.stringify(layOut(secondVote, { deciding: 3 }))), { language: 'ja' });
  expect(html.replaceAll(/<.*?>/g, '')).toMatch(/^[^a-mo-z⟦]*ターム 5[^a-mo-z⟦]*$/);
});

test('strikes out deleted entries before those that replace them', () => {
  const trace = traceOf(
    boot('n1', node('follower', 1, { log: [entry(1, 'A'), entry(1, 'B')] })),
    deliver(0, 'n2', 'n1', heartbeat, node('follower', 1, { log: [entry(1, 'A'), entry(2, 'C')], commitIndex: 1 })),
  );
  expect(rows(trace).at(-1)).toBe('log of n1 committed: 1: x=A term 1 deleted: 2: x=B term 1 2: x=C term 2');
});

test('a restart shows what the node has lost, and nothing that it has kept', () => {
  const voter = node('follower', 3, { votedFor: 'n2', log: [entry(1, 'A')] });
  const trace = traceOf(boot('n1', voter), { kind: 'crash', node: 'n1' }, boot('n1', { ...voter, votedFor: null }));
  expect(rows(trace).slice(2)).toEqual(['n1 crashes', 'n1 restarts', 'n1: no vote']);
});

test('marks late, repeated and lost messages, and leaves out those that never arrive', () => {
  const trace = traceOf(
    ...['n1', 'n2', 'n3'].map((name) => boot(name)),
    ...[1, 2, 3].map((id) => send(id, 'n1', 'n2', vote(id))),
    send(4, 'n1', 'n3', vote(4)),
    deliver(2, 'n1', 'n2', vote(2)),
    deliver(1, 'n1', 'n2', vote(1)),
    { ...send(5, 'n1', 'n2', vote(2)), kind: 'duplicate', copyOf: 2 },
    deliver(5, 'n1', 'n2', vote(2)),
    { ...send(3, 'n1', 'n2', vote(3)), kind: 'drop', why: 'lost' },
  );
  expect(rows(trace).map((row) => row.split('term ')[1])).toEqual(['2', '1 late', '2 again', '3 lost']);
  expect(layOut(trace).lanes).toEqual(['n1', 'n2']);
});

test('in a run of moves, a delayed vote appears where it was sent and where it arrives', () => {
  const trace = traceOf(
    ...['n1', 'n2'].map((name) => boot(name)),
    deliver(0, 'n1', 'n2', request(1)),
    send(1, 'n2', 'n1', vote(1)),
    { kind: 'timer', node: 'n1', timer: 'election', state: node('candidate', 2) },
    deliver(1, 'n2', 'n1', vote(1)),
  );
  const votes = rows(trace, { isByHand: true }).filter((row) => row.includes('granted'));
  expect(votes.map((row) => row.split('term 1 ')[1])).toEqual(['on its way', 'late']);
});

test('a long run keeps its fault and its deciding event, and counts the other events', () => {
  const beats = Array.from({ length: 50 }, () => deliver(0, 'n2', 'n1', heartbeat, node('follower', 0)));
  const trace = traceOf(boot('n1'), ...beats, { kind: 'heal' }, ...beats, ...beats);
  const shown = rows(trace, { deciding: 101, maxEvents: 8 });
  expect(shown.slice(0, 3)).toEqual(['⋯ 50 events not shown', 'The network works again', '⋯ 46 events not shown']);
  expect(shown.at(-1)).toBe('✘ The deciding event');
});

test('a run of twenty nodes gets six lanes, among them those of the deciding event', () => {
  const requests = Array.from({ length: 19 }, (_, i) => deliver(0, `n${i + 2}`, 'n1', request(i), node('follower', i)));
  expect(layOut(traceOf(boot('n1'), ...requests), { deciding: 19 }).lanes).toEqual([
    'n16',
    'n1',
    'n17',
    'n18',
    'n19',
    'n20',
  ]);
});

test.each([null, undefined, 7, -1.5, '<img src=x>', [null, '<img>'], { kind: '<img>', length: 1e9 }])(
  'draws states and messages in which a field is %j, and escapes them',
  (junk) => {
    const fields = ['role', 'currentTerm', 'votedFor', 'log', 'commitIndex', 'snapshot', 'kv'];
    const states = [
      ...fields.map((field) => node('leader', 1, { [field]: junk })),
      node('leader', 1, { log: [entry(junk, junk)] }),
    ];
    const events = states.flatMap((state) => [
      deliver(0, '<img>', 'n1', junk, state),
      send(1, 'n1', '<img>', { ...heartbeat, entries: junk }),
    ]);
    const html = drawLayout(layOut(traceOf(boot('n1'), ...events), { deciding: 15 }), { language: 'en' });
    expect(html).toContain('&lt;img&gt;');
    expect(html).not.toMatch(/<img|NaN/);
  },
);

test('backticks mark code, and the code stays text', () => {
  const html = drawLayout(layOut(secondVote, {}), { language: 'en', verdict: 'Expected: `<b>`' });
  expect(html).toContain('Expected: <code>&lt;b&gt;</code>');
});

test('all addresses of the clients share one lane', () => {
  const request = { kind: 'Request', client: 1, seq: 1, op: 'get', key: 'x' };
  const trace = traceOf(boot('n1'), deliver(1, 'c1', 'n1', request, {}), deliver(2, 'c1.2', 'n1', request, {}));
  expect(layOut(trace, { isAnyProtocol: true }).lanes.toSorted()).toEqual(['client', 'n1']);
});

test('an own design has the short notation of its report, and a long note names its node', () => {
  const entries = [{ term: 1, request: { kind: 'Request', client: 1, seq: 1, op: 'append', key: 'x', value: 'a' } }];
  const state = { log: entries, leader: 'n1', role: 'follower', timeout: 300 };
  const trace = traceOf(
    boot('n1', {} as never),
    boot('n2', {} as never),
    deliver(1, 'n1', 'n2', { kind: 'Add', entries }, state),
    deliver(2, 'n1', 'n2', { kind: 'Add', entries: [] }, { ...state, timeout: 200 }),
  );
  const html = drawLayout(layOut(trace, { isAnyProtocol: true }), { language: 'en' });
  expect(html).toContain('Add entries=[{term=1 x+=a}]');
  expect(html).toMatch(/<b>n2: <\/b>[^<]*log=/);
  expect(html).toMatch(/<b class="lanes-owner">n2: <\/b>timeout=200/);
});
