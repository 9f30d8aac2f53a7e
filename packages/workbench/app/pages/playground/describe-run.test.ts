/** Changes a run as the experiments do, and reads the caption. */
import { election } from '@solutions/03-election/election.ts';
import { logReplication } from '@solutions/04-log-replication/log-replication.ts';
import { completeTranslation } from '@weekend/protocol/language';
import type { Election, Replication } from '@weekend/raft';
import { expect, test } from 'vitest';
import { decode, Session } from '../../../run/index.ts';
import { modulesBy } from '../../../run/testing.ts';
import { en } from '../../messages/en.ts';
import { ja } from '../../messages/ja.ts';
import { describeRun } from './describe-run.ts';
import { describeLastWrite } from './describe-write.ts';

/** Returns a run in which n1 has been elected. */
function start(nodes: number, instead: Parameters<typeof modulesBy>[1] = {}) {
  const run = new Session(
    decode(new URLSearchParams(`nodes=${nodes}&net=quick`)).setup,
    modulesBy('reference', instead),
  );
  const lines = (events = run.happenings) => describeRun(events, run.view(), en, 'en');
  const caption = (events = run.happenings) => lines(events).slice(-2).join(' ');
  const reply = () => describeLastWrite(run.happenings, run.view(), en.playground, false);
  const wait = (ms: number) => run.advance(run.now + ms);
  function elect(node: string): void {
    run.act({ kind: 'fire', node, timer: 'election' });
    wait(60);
  }
  function write(node: string, value: string): void {
    run.act({ kind: 'ask', node, ask: { kind: 'put', key: 'x', value, flags: 0 } });
    wait(40);
  }
  function changeLinks(kind: 'cut' | 'join', node: string): void {
    for (const other of run.sim.nodes.filter((each) => each !== node))
      for (const link of [
        { from: node, to: other },
        { from: other, to: node },
      ])
        if (run.sim.isCut(link.from, link.to) === (kind === 'join')) run.act({ kind, ...link });
  }
  const leader = () => run.view().nodes.findLast(({ role }) => role === 'leader')?.address ?? '';
  elect('n1');
  return { run, lines, reply, caption, wait, write, changeLinks, leader };
}

test('names an election and a commit, and stays the same during heartbeats', () => {
  const { run, lines, caption, wait } = start(3);
  wait(500);
  expect(lines(run.happenings.slice(0, 1))).toEqual([
    'The election timer of n1 runs out. n1 starts an election for term 1.',
  ]);
  expect(lines().sort()).toEqual([
    expect.stringMatching(
      /^n1 becomes the leader of term 1\. It has received 2 of 3 votes \(n1 and n[23]\), a majority\.$/,
    ),
    'n1 commits entry 1 (no-op), because it knows that a majority (at least 2 of 3) stores it.',
    'n2 votes for n1.',
    'n3 votes for n1.',
  ]);
  expect(caption([])).toBe('n1 is the leader of term 1.');
});

test('a single node stores an entry before it commits it', () => {
  const { caption, write } = start(1);
  write('n1', 'A');
  expect(caption()).toBe(
    'n1 stores x=A. n1 commits entry 2 (x=A), because it knows that a majority (at least 1 of 1) stores it.',
  );
});

test('a leader that is cut off commits nothing, and later replaces its entry', () => {
  const { caption, wait, write, changeLinks, leader } = start(3);
  changeLinks('cut', 'n1');
  expect(caption()).toBe(
    'n1 commits entry 1 (no-op), because it knows that a majority (at least 2 of 3) stores it. n1 cannot reach n2 and n3.',
  );
  write('n1', 'A');
  expect(caption()).toBe('The client sends x=A to n1. n1 stores x=A.');
  wait(600);
  write(leader(), 'B');
  changeLinks('join', 'n1');
  expect(caption()).toBe(
    `${leader()} commits entry 3 (x=B), because it knows that a majority (at least 2 of 3) stores it. All links work again.`,
  );
  wait(200);
  expect(caption()).toMatch(/^n1 steps down, because n[23] has the higher term 2\. n1 replaces x=A with no-op, x=B\.$/);
});

test('says which entry is committed, if the old leader stores another one at that index', () => {
  const { run, caption, wait, write, changeLinks, leader } = start(3);
  changeLinks('cut', 'n1');
  write('n1', 'A');
  wait(600);
  expect(caption()).toContain(
    `${leader()} commits entry 2 (no-op), because it knows that a majority (at least 2 of 3) stores it.`,
  );
  const japanese = describeRun(run.happenings, run.view(), completeTranslation(en, ja), 'ja').at(-1);
  expect(japanese).toBe(
    `過半数（3 台中 2 台以上）の保存を確認したので、${leader()} がエントリ 2（no-op）をコミットしました。`,
  );
});

test('does not call an old leader the leader after the new one has crashed', () => {
  const { run, caption, wait, changeLinks, leader } = start(3);
  changeLinks('cut', 'n1');
  wait(600);
  run.act({ kind: 'crash', node: leader() });
  expect([leader(), caption([])]).toEqual(['n1', 'The cluster has 3 nodes.']);
});

test('names the node that was cut off last, and an impossible action as such', () => {
  const { run, caption, changeLinks } = start(5);
  for (const node of ['n1', 'n2']) changeLinks('cut', node);
  expect(caption()).toMatch(/n2 cannot reach n1, n3, n4 and n5\.$/);
  run.act({ kind: 'resume', node: 'n3' });
  expect(caption()).toMatch(/resume n3, which was not possible$/);
});

test('names no majority if wrong code commits without one', () => {
  const commitsAlone: Replication = {
    ...logReplication,
    sendEntries(state, peer, world) {
      state.commitIndex = state.log.length;
      logReplication.sendEntries(state, peer, world);
    },
  };
  const { caption, wait, write, changeLinks } = start(3, { 'log-replication': commitsAlone });
  changeLinks('cut', 'n1');
  write('n1', 'A');
  wait(60);
  expect(caption()).toMatch(/n1 commits entry 2 \(x=A\)\.$/);
});

test('names no higher term if wrong code steps down without one', () => {
  const resigns: Election = {
    ...election,
    onRequestVoteReply(state, from, message, world) {
      if (state.role.kind === 'leader') state.role = { kind: 'follower', leader: null };
      else election.onRequestVoteReply(state, from, message, world);
    },
  };
  expect(start(3, { election: resigns }).caption()).toContain('n1 steps down.');
});

test('explains a split vote', () => {
  const { run, lines, wait } = start(3);
  run.act({ kind: 'crash', node: 'n1' });
  wait(20);
  for (const node of ['n2', 'n3']) run.act({ kind: 'fire', node, timer: 'election' });
  wait(40);
  run.act({ kind: 'fire', node: 'n2', timer: 'election' });
  expect(lines()).toContain('n3 refuses to vote for n2. It has already voted for itself in term 2.');
  expect(lines().at(-2)).toBe('No node has won term 2. n2 and n3 split the votes, and a winner needs 2.');
});

test('explains why a candidate with an older log gets no vote', () => {
  const { run, lines, wait, write } = start(3);
  run.act({ kind: 'crash', node: 'n3' });
  write('n1', 'A');
  run.act({ kind: 'restart', node: 'n3' });
  run.act({ kind: 'fire', node: 'n3', timer: 'election' });
  wait(20);
  expect(lines()).toContain('n2 refuses to vote for n3. Its log is more up to date than the log of n3.');
});

test('names a vote that wrong code has kept from an older term', () => {
  const keepsVote: Election = {
    ...election,
    onNewerTerm(state, term, world) {
      const { votedFor } = state;
      election.onNewerTerm(state, term, world);
      state.votedFor = votedFor;
    },
  };
  const { run, lines, wait } = start(3, { election: keepsVote });
  run.act({ kind: 'crash', node: 'n1' });
  run.act({ kind: 'fire', node: 'n2', timer: 'election' });
  wait(20);
  expect(lines()).toContain('n3 refuses to vote for n2. Its votedFor is still n1, from an older term.');
  expect(describeRun(run.happenings, run.view(), en, 'ja')).toContain(
    'n3 は n2 への投票を拒否します。古いタームの n1 への投票が votedFor に残っています。',
  );
});

test('gives no reason if wrong code refuses after it has cleared its old vote', () => {
  const refusesLater: Election = {
    ...election,
    onRequestVote(state, from, message, world) {
      if (message.term === 1) election.onRequestVote(state, from, message, world);
      else world.send(from, { kind: 'RequestVoteReply', term: message.term, voteGranted: false });
    },
  };
  const { run, lines, wait } = start(3, { election: refusesLater });
  run.act({ kind: 'crash', node: 'n1' });
  run.act({ kind: 'fire', node: 'n2', timer: 'election' });
  wait(20);
  expect(lines()).toContain('n3 refuses to vote for n2.');
});

test('gives no reason if wrong code refuses without one', () => {
  const refuses: Election = {
    ...election,
    onRequestVote(_state, from, { term }, world) {
      world.send(from, { kind: 'RequestVoteReply', term, voteGranted: false });
    },
  };
  const { run, lines } = start(3, { election: refuses });
  run.act({ kind: 'fire', node: 'n1', timer: 'election' });
  expect(lines()).toContain('n2 refuses to vote for n1.');
  expect(lines().at(-2)).toBe('No node has won term 1. n1 needed 2 votes in term 1, but received only 1.');
});

test('says why a write waits, but only while the leader has no majority', () => {
  const { run, reply, write, changeLinks } = start(5);
  changeLinks('cut', 'n1');
  write('n1', 'A');
  expect(reply()).toBe(
    'No reply yet. n1 needs a majority (3 of 5) to commit the write, but none of the other nodes can reply to it.',
  );
  changeLinks('join', 'n1');
  run.act({ kind: 'crash', node: 'n2' });
  run.act({ kind: 'pause', node: 'n3' });
  expect(reply()).toBe('No reply yet. Let the run continue.');
  run.act({ kind: 'cut', from: 'n4', to: 'n1' });
  expect(reply()).toContain('only 1 of the other nodes');
  run.act({ kind: 'pause', node: 'n1' });
  expect(reply()).toBe('No reply yet. n1 is paused.');
});

test('says that no reply comes after a crash of the leader, also after its restart', () => {
  const { run, reply, write, changeLinks } = start(3);
  changeLinks('cut', 'n1');
  write('n1', 'A');
  for (const kind of ['crash', 'restart'] as const) {
    run.act({ kind, node: 'n1' });
    expect(reply()).toContain('No reply will come, because n1 crashed before it replied.');
  }
});
