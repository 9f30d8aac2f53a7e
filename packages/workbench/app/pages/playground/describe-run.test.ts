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

/** Returns a run in which n1 has been elected. */
function start(nodes: number, instead: Parameters<typeof modulesBy>[1] = {}) {
  const run = new Session(
    decode(new URLSearchParams(`nodes=${nodes}&net=quick`)).setup,
    modulesBy('reference', instead),
  );
  const caption = (events = run.happenings) => describeRun(events, run.view(), en, 'en').join(' ').trim();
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
  return { run, caption, wait, write, changeLinks, leader };
}

test('names an election and a commit, and stays the same during heartbeats', () => {
  const { caption, wait } = start(3);
  wait(500);
  expect(caption()).toBe(
    'n1 is the leader of term 1. n1 commits entry 1 (no-op), because a majority (2 of 3) stores it.',
  );
  expect(caption([])).toBe('n1 is the leader of term 1.');
});

test('a single node stores an entry before it commits it', () => {
  const { caption, write } = start(1);
  write('n1', 'A');
  expect(caption()).toBe('n1 stores x=A. n1 commits entry 2 (x=A), because a majority (1 of 1) stores it.');
});

test('a leader that is cut off commits nothing, and later replaces its entry', () => {
  const { caption, wait, write, changeLinks, leader } = start(3);
  changeLinks('cut', 'n1');
  expect(caption()).toBe(
    'n1 commits entry 1 (no-op), because a majority (2 of 3) stores it. n1 cannot reach n2 and n3.',
  );
  write('n1', 'A');
  expect(caption()).toBe('The client sends x=A to n1. n1 stores x=A.');
  wait(600);
  write(leader(), 'B');
  changeLinks('join', 'n1');
  expect(caption()).toBe(
    `${leader()} commits entry 3 (x=B), because a majority (2 of 3) stores it. All links work again.`,
  );
  wait(200);
  expect(caption()).toMatch(/^n1 steps down, because n[23] has the higher term 2\. n1 replaces x=A with no-op, x=B\.$/);
});

test('says which entry is committed, if the old leader stores another one at that index', () => {
  const { run, caption, wait, write, changeLinks, leader } = start(3);
  changeLinks('cut', 'n1');
  write('n1', 'A');
  wait(600);
  expect(caption()).toContain(`${leader()} commits entry 2 (no-op), because a majority (2 of 3) stores it.`);
  const [, japanese] = describeRun(run.happenings, run.view(), completeTranslation(en, ja), 'ja');
  expect(japanese).toBe(`過半数（3 台中 2 台）が保存したので、${leader()} がエントリ 2（no-op）をコミットしました。`);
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
