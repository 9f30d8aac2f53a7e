/** Compares each sentence about an election with the trace, in random runs of correct and wrong code. */
import { election } from '@solutions/03-election/election.ts';
import type { Trace } from '@weekend/protocol';
import { type Election, lastTerm, type Raft, type State } from '@weekend/raft';
import type { Phrase } from '@weekend/trace-view/film';
import { expect, test } from 'vitest';
import { decode, Session } from './index.ts';
import { modulesBy } from './testing.ts';

const size = 5;
const majority = 3;

const elections: [name: string, handlers: Partial<Election>, expectedIds: string[]][] = [
  ['is correct', {}, ['wins', 'split-vote', 'too-few-votes', 'has-voted', 'has-own-vote', 'has-higher-term']],
  [
    'counts refusals as votes',
    {
      onRequestVoteReply: (state, from, reply, world) =>
        election.onRequestVoteReply(state, from, { ...reply, voteGranted: true }, world),
    },
    ['wins-too-early'],
  ],
  ['never counts a vote', { onRequestVoteReply() {} }, ['no-winner']],
  [
    'votes twice in a term',
    {
      onRequestVote(state, ...rest) {
        state.votedFor = null;
        election.onRequestVote(state, ...rest);
      },
    },
    ['wins'],
  ],
  [
    'keeps the vote of an old term',
    {
      onNewerTerm(state, ...rest) {
        const { votedFor } = state;
        election.onNewerTerm(state, ...rest);
        state.votedFor = votedFor;
      },
    },
    ['vote-no', 'has-old-vote', 'too-few-votes'],
  ],
  ['stays in its term', { onNewerTerm() {} }, ['has-lower-term']],
  [
    'stays a candidate in a newer term',
    {
      onNewerTerm(state, ...rest) {
        const { role } = state;
        election.onNewerTerm(state, ...rest);
        if (role.kind === 'candidate') state.role = role;
      },
    },
    ['becomes-candidate', 'vote-yes'],
  ],
];

test.for(elections)('no sentence is false if the election %s', ([, handlers, expectedIds]) => {
  const modules = modulesBy('reference', { election: { ...election, ...handlers } });
  const ids = new Set<string>();
  for (let seed = 1; seed <= 12; seed++) {
    const query = new URLSearchParams(`nodes=${size}&seed=${seed}&net=${seed % 2 ? 'rough' : 'slow'}`);
    for (const [phrase, trace] of play(new Session(decode(query).setup, modules))) {
      ids.add(phrase[0]);
      expect(isTrue(phrase, trace), `seed ${seed}: ${JSON.stringify(phrase)}`).toBe(true);
    }
  }
  expect([...ids]).toEqual(expect.arrayContaining(expectedIds));
});

/** Starts an election from time to time, and yields each sentence with the trace up to its event. */
function* play(run: Session): Generator<[Phrase, Trace<Raft>]> {
  for (let i = 0; i < 150 && run.broken === undefined; i++) {
    if (i % 50 < 3) run.act({ kind: 'fire', node: `n${1 + ((i + run.setup.seed) % size)}`, timer: 'election' });
    else run.step();
    for (const phrase of run.happenings.at(-1)?.election.flat() ?? []) yield [phrase, run.trace];
  }
}

function isTrue([id, values = {}]: Phrase, trace: Trace<Raft>): boolean {
  const { node, nodes, from, to, term, votes, candidate } = values;
  const states = trace.flatMap((event) => ('state' in event && event.state) || []);
  const actor = states.at(-1) as State;
  const turn = trace.findLast((event) => 'state' in event);
  const sent = trace.findLast((event) => event.kind === 'send');
  const hasRole = (name: unknown, kind: string, inTerm: unknown): boolean =>
    states.some(({ me, role, currentTerm }) => me === name && role.kind === kind && currentTerm === inTerm);
  function votersOf(name: unknown, kind: 'send' | 'deliver', inTerm = term): Set<unknown> {
    const others = trace.flatMap((event) => {
      if (!('message' in event) || event.kind !== kind || event.to !== name) return [];
      const { message } = event;
      return message.kind === 'RequestVoteReply' && message.voteGranted && message.term === inTerm ? event.from : [];
    });
    return new Set(hasRole(name, 'candidate', inTerm) ? [name, ...others] : others);
  }
  const hasReplied = (isGranted: boolean): boolean =>
    sent?.message.kind === 'RequestVoteReply' &&
    sent.message.voteGranted === isGranted &&
    sent.from === to &&
    sent.to === from;
  const received = votersOf(node, 'deliver');
  const rankOf = ({ log }: State): number => 1000 * lastTerm(log) + log.length;
  const checks: Record<string, () => boolean> = {
    'times-out': () => turn?.kind === 'timer' && turn.timer === 'election' && turn.node === node,
    'becomes-candidate': () => hasRole(nodes, 'candidate', term) && turn?.kind === 'timer',
    'vote-yes': () => hasReplied(true),
    'vote-no': () => hasReplied(false),
    'has-voted': () => votersOf(candidate, 'send').has(actor.me),
    'has-own-vote': () => hasRole(actor.me, 'candidate', term),
    'has-higher-term': () =>
      actor.currentTerm === term && turn?.kind === 'deliver' && 'term' in turn.message && turn.message.term < term,
    'has-lower-term': () =>
      actor.currentTerm === term && turn?.kind === 'deliver' && 'term' in turn.message && turn.message.term > term,
    'has-old-vote': () => actor.votedFor === candidate && !votersOf(candidate, 'send', actor.currentTerm).has(actor.me),
    'has-other-vote': () => actor.votedFor === candidate && candidate !== sent?.to,
    'has-newer-log': () => rankOf(actor) > rankOf(states.findLast(({ me }) => me === from) as State),
    leads: () => hasRole(node, 'leader', term),
    wins: () =>
      hasRole(node, 'leader', term) &&
      received.size === votes &&
      votes >= majority &&
      [...received].join(' ') === values.others,
    'wins-too-early': () => hasRole(node, 'leader', term) && received.size === votes && votes < majority,
    'too-few-votes': () => received.size === votes && votes < majority,
    'no-winner': () => [actor.me, ...actor.peers].every((name) => !hasRole(name, 'leader', term)),
    'split-vote'() {
      const counts = `${nodes}`.split(' ').map((name) => votersOf(name, 'send', actor.currentTerm - 1).size);
      return counts.length > 1 && counts.every((count) => count > 0 && count < majority);
    },
  };
  return checks[id]?.() ?? false;
}
