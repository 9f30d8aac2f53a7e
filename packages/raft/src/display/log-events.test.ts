import { expect, test } from 'vitest';
import { describe } from '../deploy.ts';
import { bootedState, type State } from '../state.ts';
import { listLogEvents } from './log-events.ts';

type Fields = Partial<State>;

const boot = (): State => bootedState('n1', ['n2', 'n3', 'n4', 'n5'], { currentTerm: 2 });

/** Changes one state object, as handlers do, and returns the events of the last change. */
function eventsAfter(...changes: Fields[]): unknown[] {
  const state = boot();
  const [before = {}, after = {}] = changes.map((fields) => describe(Object.assign(state, fields))).slice(-2);
  return listLogEvents(before, after);
}

const candidate = (...votes: string[]): Fields => ({ role: { kind: 'candidate', votes }, votedFor: 'n1' });
const follower = (leader: string | null): Fields => ({ role: { kind: 'follower', leader } });
const leader: Fields = { role: { kind: 'leader', nextIndex: {}, matchIndex: {} }, votedFor: 'n1' };
const deposed: Fields = { ...follower(null), currentTerm: 3, votedFor: null };

const vote = (term: number, node: string): unknown => ['vote', { term, for: node }];
const twoVotes = ['no-majority', { term: 2, votes: 'n1,n2', needed: 3 }];
const noReplies = ['no-majority', { term: 2, why: 'too few nodes reply', needed: 3 }];

test.each<[string, Fields[], unknown[]]>([
  ['a vote in a known term', [{}, { votedFor: 'n2' }], [vote(2, 'n2')]],
  ['the same vote in the next term', [{ votedFor: 'n2' }, { currentTerm: 3 }], [vote(3, 'n2')]],
  ['a new term without a vote', [{ votedFor: 'n2' }, deposed], []],
  ['a repeated election', [candidate('n1'), candidate('n1', 'n2'), { currentTerm: 3 }], [twoVotes, vote(3, 'n1')]],
  ['an election that another candidate ends', [candidate('n1', 'n2'), deposed], [twoVotes]],
  ['a candidate that does not list its own vote', [candidate('n2'), deposed], [twoVotes]],
  ['a candidate that ignores its majority', [candidate('n1', 'n2', 'n3'), deposed], []],
  ['a won election', [candidate('n1'), leader], []],
  ['an election that another node wins', [candidate('n1'), follower('n2')], []],
  ['a commit of the leader', [leader, { commitIndex: 4 }], [['commit', { term: 2, index: 4 }]]],
  ['a follower that learns of a commit', [follower('n2'), { commitIndex: 4 }], []],
  ['a leader that steps down without replies', [leader, { ...follower(null), isCutOff: true }], [noReplies]],
  ['a leader that stays without replies', [leader, { isCutOff: true }], [noReplies]],
  ['a leader that is still without replies', [{ ...leader, isCutOff: true }, { lastApplied: 1 }], []],
  ['a leader that steps down for another reason', [leader, follower(null)], []],
  ['a leader that learns of the commit of a newer one', [leader, { ...deposed, commitIndex: 4 }], []],
])('%s', (_name, changes, expected) => {
  expect(eventsAfter(...changes)).toEqual(expected);
});

test('a restarted node does not report its saved vote again', () => {
  expect(listLogEvents({}, describe({ ...boot(), votedFor: 'n2' }))).toEqual([]);
});

test.each([candidate('n1'), follower('n2'), deposed])('an earlier leader is no longer cut off as $role', (fields) => {
  expect(describe({ ...boot(), ...leader, isCutOff: true, ...fields })).not.toHaveProperty('majority');
});
