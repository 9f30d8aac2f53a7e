/** Tests that each view marks the gap of a shortened trace, and blames no event for the changes in that gap. */
import type { Trace, TraceEvent } from '@weekend/protocol';
import { bootedState, formatRaft, type Raft, type State } from '@weekend/raft';
import { layOut } from '@weekend/trace-view/diagram';
import { steps } from '@weekend/trace-view/text';
import { describe, expect, test } from 'vitest';
import { formatClientHistory } from '../suites/05-kv-store/format-history.ts';
import { formatRun } from '../suites/raft/format-run.ts';
import { traceTail } from './trace-tail.ts';

const follower = bootedState('n1', ['n2'], { currentTerm: 1 });
const leader: State = { ...follower, role: { kind: 'leader', nextIndex: { n2: 1 }, matchIndex: { n2: 0 } } };

function deliver(id: number, message: Raft['Message'], state: State): TraceEvent<Raft> {
  return { kind: 'deliver', at: id, id, from: 'n2', to: 'n1', message, state };
}

/** n1 wins an election, and then receives replies that change nothing. */
const runWith = (replies: number): Trace<Raft> => [
  { kind: 'boot', at: 0, node: 'n1', saved: {}, state: follower },
  deliver(1, { kind: 'RequestVoteReply', term: 1, voteGranted: true }, leader),
  ...Array.from({ length: replies }, (_, i) =>
    deliver(i + 2, { kind: 'AppendEntriesReply', term: 1, success: true, matchIndex: 0 }, leader),
  ),
];

const [whole, shortened] = [traceTail(runWith(3)), traceTail(runWith(2_100)).slice(0, 20)];

describe.each<[string, (trace: Trace<Raft>) => unknown, RegExp]>([
  ['the sentences', (trace) => formatRun(trace).sentences?.map(({ text }) => text), /other-events/],
  ['the sentences about clients', (trace) => formatClientHistory(trace).sentences?.map(({ text }) => text), /gap/],
  ['the short notation', (trace) => formatRun(trace).story, /left out/],
  [
    'the steps of a replay',
    (trace) => steps(trace, formatRaft).map(({ text, changes }) => [text, changes]),
    /left out/,
  ],
])('%s', (_, show, gap) => {
  test('a shortened run has a gap, and no event elects the leader', () => {
    const text = JSON.stringify(show(shortened));
    expect(text).toMatch(gap);
    expect(text).not.toMatch(/leader/);
  });

  test('a whole run has no gap, and shows the election', () => {
    const text = JSON.stringify(show(whole));
    expect(text).not.toMatch(gap);
    expect(text).toMatch(/leader/);
  });
});

test('the diagram shows the leader after the gap, and not as the result of an event', () => {
  const { events } = layOut(shortened, { deciding: shortened.length - 1 });
  expect(JSON.stringify(events.map(({ context }) => context))).toMatch(/omitted-some.*leader/);
  expect(JSON.stringify(events.map(({ rows }) => rows))).not.toMatch(/leader/);
  expect(JSON.stringify(layOut(whole))).not.toMatch(/omitted/);
});
