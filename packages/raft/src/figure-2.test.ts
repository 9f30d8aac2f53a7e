/** Tests which stage each event calls, and Figure 2's "Rules for Servers", with stages that only record their calls. */
import { runHandler, Turn } from '@weekend/protocol';
import { describe, expect, test } from 'vitest';
import { put } from '../testing/test-command.ts';
import { heartbeat } from '../testing/test-node.ts';
import { emptyKv } from './kv/kv-state.ts';
import type { Message } from './messages.ts';
import { emptyKeyValueStore, heartbeatOnlyReplication } from './runtime/placeholder-stages.ts';
import { raftNode } from './runtime/raft-node.ts';
import type { Election, KeyValue, Membership, Replication, Snapshots } from './stages.ts';
import { bootedState, type Raft, type State } from './state.ts';

/** Returns a node whose stages record their calls. `act` adds behaviour to some handlers. */
function noting(act: Partial<Election & Replication & KeyValue> = {}) {
  const calls: string[] = [];
  const note =
    (name: keyof Election | keyof Replication | keyof KeyValue) =>
    (...given: unknown[]) => {
      calls.push(name);
      return (act[name] as ((...args: unknown[]) => undefined) | undefined)?.(...given);
    };
  const election: Election = {
    onNewerTerm: note('onNewerTerm'),
    onElectionTimeout: note('onElectionTimeout'),
    onRequestVote: note('onRequestVote'),
    onRequestVoteReply: note('onRequestVoteReply'),
    onLeaderHeard: note('onLeaderHeard'),
  };
  if (act.disregards) election.disregards = act.disregards;
  if (act.onPreVote) election.onPreVote = note('onPreVote');
  if (act.onPreVoteReply) election.onPreVoteReply = note('onPreVoteReply');
  const replication: Replication = {
    onElected: note('onElected'),
    onCommand: () => null,
    sendEntries: note('sendEntries'),
    onAppendEntries: note('onAppendEntries'),
    onAppendEntriesReply: note('onAppendEntriesReply'),
  };
  const keyValue: KeyValue = {
    ...emptyKeyValueStore,
    onRequest: note('onRequest'),
    onConfirmLeader: note('onConfirmLeader'),
    onConfirmLeaderReply: note('onConfirmLeaderReply'),
  };
  return { calls, election, node: raftNode({ election, replication, keyValue }) };
}

const messages: Record<Message['kind'], Message> = {
  LockRequest: { kind: 'LockRequest', id: { session: 's', seq: 1 }, ask: { kind: 'session-list' } },
  NodeReply: { kind: 'NodeReply', id: { session: 's', seq: 1 }, answer: { kind: 'unknown' } },
  RequestVote: { kind: 'RequestVote', term: 2, candidateId: 'n2', lastLogIndex: 0, lastLogTerm: 0 },
  RequestVoteReply: { kind: 'RequestVoteReply', term: 2, voteGranted: true },
  PreVote: { kind: 'PreVote', term: 2, candidateId: 'n2', lastLogIndex: 0, lastLogTerm: 0 },
  PreVoteReply: { kind: 'PreVoteReply', term: 2, voteGranted: true },
  AppendEntries: heartbeat(),
  AppendEntriesReply: { kind: 'AppendEntriesReply', term: 2, success: true, matchIndex: 0 },
  InstallSnapshot: {
    kind: 'InstallSnapshot',
    term: 2,
    leaderId: 'n2',
    snapshot: { lastIndex: 1, lastTerm: 1, members: { version: 0, voters: ['n2'], learners: [] }, terms: [] },
    chunk: 0,
    chunkCount: 1,
    data: '{}',
  },
  InstallSnapshotReply: { kind: 'InstallSnapshotReply', term: 2, lastIndex: 1, nextChunk: 1 },
  ChangeMembers: { kind: 'ChangeMembers', change: 'add', node: 'n4', version: 0 },
  ConfirmLeader: { kind: 'ConfirmLeader', term: 2, round: 1 },
  ConfirmLeaderReply: { kind: 'ConfirmLeaderReply', term: 2, round: 1 },
  Request: { kind: 'Request', id: { session: null, seq: 1 }, ask: { kind: 'get', key: 'k', mode: 'stale' } },
  Reply: { kind: 'Reply', id: { session: null, seq: 1 }, answer: { kind: 'unknown' } },
};

const inTerm = (currentTerm: number): State => bootedState('n1', ['n2', 'n3'], { currentTerm });

function take(node: ReturnType<typeof raftNode>, state: State, event: Message | Raft['Timer']): Turn<Raft> {
  const turn = new Turn<Raft>(0, () => 0);
  const call =
    typeof event === 'string'
      ? ({ kind: 'timer', timer: event } as const)
      : ({ kind: 'message', from: 'n2', message: event } as const);
  runHandler(node, state, call, turn);
  return turn;
}

const lead = (state: State) => {
  state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
  return undefined;
};

describe('a node that starts', () => {
  test('is a follower without a leader, with its saved data and a running election timer', () => {
    const turn = new Turn<Raft>(0, () => 0);
    const saved = { currentTerm: 7, votedFor: 'n3', log: [{ term: 6, command: put('x') }] };
    const state = runHandler(noting().node, undefined, { kind: 'start', me: 'n1', peers: ['n2'], saved }, turn);
    expect(state).toMatchObject({
      ...{ me: 'n1', peers: ['n2'], ...saved, commitIndex: 0, lastApplied: 0, lastContact: null, kv: emptyKv() },
      role: { kind: 'follower', leader: null },
    });
    expect(turn.timers).toEqual([{ timer: 'election', range: { min: 150, max: 300 } }]);
  });
});

describe('a message', () => {
  const owners: [Message['kind'], string[]][] = [
    ['RequestVote', ['onRequestVote']],
    ['RequestVoteReply', ['onRequestVoteReply']],
    ['AppendEntries', ['onLeaderHeard', 'onAppendEntries']],
    ['AppendEntriesReply', ['onAppendEntriesReply']],
    ['ConfirmLeader', ['onConfirmLeader']],
    ['ConfirmLeaderReply', ['onConfirmLeaderReply']],
    ['Request', ['onRequest']],
    ['Reply', []],
  ];

  test.each(owners)('%s is handled by %j', (kind, handlers) => {
    const { calls, node } = noting();
    take(node, inTerm(2), messages[kind]);
    expect(calls).toEqual(handlers);
  });

  test.each(Object.keys(messages).filter((kind) => 'term' in messages[kind as Message['kind']]) as Message['kind'][])(
    '%s with a newer term calls onNewerTerm first',
    (kind) => {
      const terms: number[] = [];
      const { calls, node } = noting({ onNewerTerm: (_state, term) => void terms.push(term) as undefined });
      take(node, inTerm(1), messages[kind]);
      expect([calls[0], terms]).toEqual(['onNewerTerm', [2]]);
    },
  );

  test('with an equal or older term does not call onNewerTerm', () => {
    for (const kind of Object.keys(messages) as Message['kind'][]) {
      const { calls, node } = noting();
      take(node, inTerm(2), messages[kind]);
      take(node, inTerm(3), messages[kind]);
      expect(calls).not.toContain('onNewerTerm');
    }
  });

  test('of PreVote is passed to stages that support it, and ignored by others', () => {
    const { calls, node } = noting({ onPreVote: () => undefined, onPreVoteReply: () => undefined });
    for (const kind of ['PreVote', 'PreVoteReply'] as const) {
      take(node, inTerm(2), messages[kind]);
      take(noting().node, inTerm(2), messages[kind]);
    }
    expect(calls).toEqual(['onPreVote', 'onPreVoteReply']);
  });

  test('that the election stage disregards changes nothing, not even the term', () => {
    const { calls, node } = noting({ disregards: () => true });
    take(node, inTerm(1), messages.RequestVote);
    expect(calls).toEqual([]);
    take(node, inTerm(1), messages.AppendEntries);
    expect(calls).toContain('onNewerTerm');
  });

  test('of an unknown kind is ignored', () => {
    const { calls, node } = noting();
    take(node, inTerm(2), { kind: 'TimeoutNow', term: 2 } as unknown as Message);
    expect(calls).toEqual([]);
  });
});

describe('a new leader', () => {
  test.each([
    ['a vote', messages.RequestVoteReply],
    ['a timeout, alone in its cluster', 'election'],
  ] as const)('elected by %s calls onElected once and sends heartbeats at once', (_how, event) => {
    const { calls, node } = noting({ onRequestVoteReply: lead, onElectionTimeout: lead });
    const turn = take(node, inTerm(2), event);
    expect(calls.slice(1)).toEqual(['onElected', 'sendEntries', 'sendEntries']);
    expect(turn.timers).toEqual([{ timer: 'heartbeat', range: { min: 50, max: 50 } }]);
  });

  test('does not call onElected again for a later vote', () => {
    const { calls, node } = noting();
    const state = inTerm(2);
    lead(state);
    take(node, state, messages.RequestVoteReply);
    expect(calls).toEqual(['onRequestVoteReply']);
  });

  test('sends no heartbeats after it has stepped down', () => {
    const { calls, node } = noting();
    const turn = take(node, inTerm(2), 'heartbeat');
    expect([calls, turn.timers]).toEqual([[], []]);
  });
});

describe('without the replication stage', () => {
  const node = raftNode({
    election: noting({ onRequestVoteReply: lead }).election,
    replication: heartbeatOnlyReplication,
    keyValue: emptyKeyValueStore,
  });

  test('a leader sends heartbeats and nothing else', () => {
    const turn = take(node, inTerm(2), messages.RequestVoteReply);
    const message = heartbeat({ leaderId: 'n1' });
    expect(turn.sends).toEqual([
      { to: 'n2', message },
      { to: 'n3', message },
    ]);
  });

  test('a follower replies, and its reply shows an outdated leader the newer term', () => {
    const answers = [2, 3].map((term) => take(node, inTerm(term), messages.AppendEntries).sends[0]?.message);
    expect(answers).toEqual([
      { kind: 'AppendEntriesReply', term: 2, success: true, matchIndex: 0 },
      { kind: 'AppendEntriesReply', term: 3, success: false, matchIndex: 0 },
    ]);
  });
});

describe('a committed entry', () => {
  test('is applied once, in the order of the log', () => {
    const applied: number[] = [];
    const keyValue: KeyValue = {
      ...emptyKeyValueStore,
      apply: (_state, _entry, index) => void applied.push(index) as undefined,
    };
    const commitTo: Replication = {
      ...heartbeatOnlyReplication,
      onAppendEntries(state, _from, message) {
        state.commitIndex = message.leaderCommit;
      },
    };
    const node = raftNode({ election: noting().election, replication: commitTo, keyValue });
    const state = bootedState('n1', ['n2'], {
      log: ['a', 'b', 'c'].map((value) => ({ term: 1, command: put(value) })),
    });
    for (const leaderCommit of [2, 2, 3]) take(node, state, heartbeat({ term: 0, leaderCommit }));
    expect(applied).toEqual([1, 2, 3]);
  });

  test('that is not in the log stops the node with an error', () => {
    const state = { ...inTerm(2), commitIndex: 1 };
    expect(() => take(noting().node, state, 'heartbeat')).toThrow('commitIndex is 1, but the log ends at 0');
  });
});

describe('a client', () => {
  const proposing: KeyValue = {
    ...emptyKeyValueStore,
    onRequest(_state, _from, _request, _world, propose) {
      propose({ kind: 'no-op' });
    },
  };

  test.each([
    ['is heard by the peers as soon as the node is idle', 1, [{ timer: 'heartbeat', range: { min: 0, max: 0 } }]],
    ['changes nothing where the node does not lead', null, []],
    ['changes nothing after a bare `return` on a follower', undefined as never, []],
  ])('whose command goes to the log %s', (_title, index, timers) => {
    const replication: Replication = { ...heartbeatOnlyReplication, onCommand: () => index };
    const node = raftNode({ election: noting().election, replication, keyValue: proposing });
    expect(take(node, inTerm(2), messages.Request).timers).toEqual(timers);
  });

  test('that is waiting gets a reply when the leader steps down', () => {
    let deposed = 0;
    const keyValue: KeyValue = { ...emptyKeyValueStore, onDeposed: () => void deposed++ as undefined };
    const stepDown: Partial<Election> = {
      onNewerTerm(state) {
        state.role = { kind: 'follower', leader: null };
      },
    };
    const node = raftNode({ election: noting(stepDown).election, replication: heartbeatOnlyReplication, keyValue });
    const state: State = { ...inTerm(1), role: { kind: 'leader', nextIndex: {}, matchIndex: {} } };
    take(node, state, messages.AppendEntries);
    take(node, state, messages.AppendEntries);
    expect(deposed).toBe(1);
  });
});

test('a node that lacks committed entries starts no election, although its log says that it has a vote', () => {
  const { calls, election } = noting();
  const membership: Membership = {
    members: () => ({ version: 0, voters: ['n1', 'n2'], learners: [] }),
    logReceivers: () => [],
    majorityIndex: () => 0,
    onChangeMembers: () => undefined,
    onLearnerProgress: () => undefined,
    onMembersCommitted: () => undefined,
    ignoresVoteRequest: () => false,
    canStartElection: () => true,
  };
  const node = raftNode({
    election,
    replication: heartbeatOnlyReplication,
    keyValue: emptyKeyValueStore,
    membership,
  });
  const state = bootedState('n1', ['n2'], { currentTerm: 2 });
  const message = heartbeat({ leaderCommit: 1 });
  runHandler(node, state, { kind: 'message', from: 'n2', message }, new Turn(0, () => 0));
  const timeout = () => runHandler(node, state, { kind: 'timer', timer: 'election' }, new Turn(0, () => 0));
  timeout();
  expect(calls).not.toContain('onElectionTimeout');
  state.log.push({ term: 2, command: { kind: 'no-op' } });
  timeout();
  expect(calls).toContain('onElectionTimeout');
});

test('each kind of message for a node reaches a handler or gets a reply, and each timer has an effect', () => {
  const calls: PropertyKey[] = [];
  const stage = <T extends object>(fixed: Partial<T>): T =>
    new Proxy(fixed as T, { get: (_, name) => Reflect.get(fixed, name) ?? (() => void calls.push(name)) });
  const members = { version: 0, voters: ['n1', 'n2', 'n3'], learners: [] };
  const node = raftNode({
    election: stage<Election>({ onLeaderHeard() {}, disregards: () => false }),
    replication: stage<Replication>({}),
    keyValue: stage<KeyValue>({}),
    snapshots: stage<Snapshots>({}),
    membership: stage<Membership>({ members: () => members, ignoresVoteRequest: () => false, logReceivers: () => [] }),
  });
  const timers: { [Name in Raft['Timer']]: Name } = {
    election: 'election',
    heartbeat: 'heartbeat',
    confirm: 'confirm',
    snapshot: 'snapshot',
  };
  const ignored = Object.entries({ ...messages, ...timers }).filter(([, event]) => {
    const state = { ...inTerm(2), chunksSent: { n2: { chunk: 0, sentAt: 0, isDone: true } } };
    lead(state);
    const turn = take(node, state, event);
    return calls.splice(0).length + turn.sends.length + turn.timers.length === 0;
  });
  expect(ignored.map(([name]) => name).sort()).toEqual(['NodeReply', 'Reply']);
});
