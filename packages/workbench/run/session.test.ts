import { election } from '@solutions/03-election/election.ts';
import type { Election } from '@weekend/raft';
import { describe, expect, test } from 'vitest';
import { decode, encode } from './address.ts';
import { Session } from './session.ts';
import { evenLineup, evenSetup, type StageName } from './setup.ts';
import { modulesBy } from './testing.ts';

const reference = modulesBy('reference');

const three = (stage: StageName = 'kv-store') =>
  new Session(evenSetup(3, 7, evenLineup(stage, 'reference'), 'quick'), reference);

const leaderOf = (session: Session): string | undefined =>
  session.view().nodes.find(({ role }) => role === 'leader')?.address;

/** Returns everything that the session shows at this moment, so that a test can compare two moments. */
const seen = (session: Session): string =>
  JSON.stringify([session.index, session.view(), session.view().nodes.map(({ address }) => session.state(address))]);

describe('a session', () => {
  test('lets three nodes elect a leader, and reports it', () => {
    const session = three();
    session.advance(1000);
    expect(session.now).toBe(1000);
    expect(leaderOf(session)).toBeDefined();
    const update = session.happenings.map(({ update: each }) => each);
    expect(update).toContainEqual({ kind: 'leads', node: leaderOf(session), term: 1 });
  });

  test('steps back to exactly the same state, from any event', () => {
    const session = three();
    const moments: string[] = [seen(session)];
    while (session.index < 600 && session.step()) moments.push(seen(session));
    for (const index of [599, 300, 299, 0, 1, 450]) {
      session.seek(index);
      expect(seen(session)).toBe(moments[index]);
    }
    session.back();
    expect(seen(session)).toBe(moments[449]);
  });

  test('returns the changes of an event', () => {
    const session = three();
    session.act({ kind: 'fire', node: 'n2', timer: 'election' });
    const last = session.happenings.at(-1);
    expect(last?.changes).toContainEqual({ path: 'currentTerm', before: 0, after: 1 });
    expect(last).toMatchObject({
      byHand: { done: true },
      node: 'n2',
      update: { kind: 'stands', node: 'n2', term: 1 },
    });
  });

  test('continues to the next important event', () => {
    const session = three();
    session.advance(1000);
    const leader = leaderOf(session) ?? '';
    session.act({ kind: 'crash', node: leader });
    expect(session.stepToImportantEvent()).toBe(true);
    expect(session.happenings.at(-1)?.update).toMatchObject({ kind: 'stands', term: 2 });
  });

  test('stays where it is if no important event comes, and then runs as if it had not searched', () => {
    const [session, other] = [three(), three()];
    for (const each of [session, other]) each.advance(1000);
    expect(session.stepToImportantEvent()).toBe(false);
    expect([session.moment, session.branch.length]).toEqual([other.moment, other.branch.length]);
    for (const each of [session, other]) {
      each.act({ kind: 'crash', node: leaderOf(each) ?? '' });
      each.seek(3000);
    }
    expect(session.view()).toEqual(other.view());
  });

  test('serves a client', () => {
    const session = three();
    session.advance(1000);
    session.act({ kind: 'ask', node: leaderOf(session) ?? '', ask: { kind: 'put', key: 'x', value: '1', flags: 0 } });
    session.advance(1300);
    for (const { log, commitIndex, lastApplied } of session.view().nodes) {
      expect(log.entries.map(({ label }) => label)).toEqual(['', 'x=1']);
      expect([commitIndex, lastApplied]).toEqual([2, 2]);
    }
    session.act({ kind: 'crash', node: 'n1' });
    const down = { role: 'down', term: 1, commitIndex: 0, log: { length: 2 }, timers: [] };
    expect(session.view().nodes[0]).toMatchObject(down);
  });

  test.for([2, 3, 5, 9])('begins a new run of %i nodes with one candidate, who wins', (nodes) => {
    const { seed } = decode(new URLSearchParams()).setup;
    const session = new Session(evenSetup(nodes, seed, evenLineup('kv-store', 'reference')), reference);
    session.advance(600);
    const updates = session.happenings.flatMap(({ update }) => (update ? `${update.node} ${update.kind}` : []));
    expect(updates).toEqual(['n1 stands', 'n1 leads', 'n1 commits']);
  });
});

describe('a delayed message', () => {
  function open(query: string): Session {
    const { setup, actions, moment } = decode(new URLSearchParams(query));
    const session = new Session(setup, reference, actions);
    session.goTo(moment);
    return session;
  }
  const dueOf = (session: Session): number => session.view().packets.find(({ id }) => id === 1)?.due ?? Number.NaN;

  test('arrives later after each delay, also in the shared run', () => {
    const session = open('do=f1-0!0&at=rt');
    const due = dueOf(session);
    session.delayMessage(1, 200);
    session.delayMessage(1, 200);
    expect(dueOf(session)).toBeCloseTo(due + 400, 6);
    const query = encode({ setup: session.setup, actions: session.branch.actions, moment: session.moment });
    expect(seen(open(query))).toBe(seen(session));
  });

  test('keeps its time in an address of 0.13.0 that has two delays and no seed', () => {
    const session = open('do=f1-0!0~w1-200!0_1~w1-200!0_2&at=0_3');
    expect([session.setup.seed, dueOf(session)]).toEqual([1, 200]);
  });
});

describe('an action in the past', () => {
  test('starts a new branch, and both branches can be viewed', () => {
    const session = three();
    session.advance(1000);
    const first = leaderOf(session) ?? '';
    const fork = session.index;
    session.act({ kind: 'crash', node: first });
    session.advance(2500);
    const original = [session.index, seen(session)] as const;
    expect(leaderOf(session)).not.toBe(first);

    session.seek(fork);
    expect(leaderOf(session)).toBe(first);
    session.act({ kind: 'cut', from: first, to: 'n1' });
    expect(session.branches.map(({ id, origin }) => [id, origin])).toEqual([
      [0, undefined],
      [1, { branch: 0, index: fork }],
    ]);
    session.advance(2500);
    const other = seen(session);

    session.switchTo(0);
    session.seek(original[0]);
    session.advance(2500);
    expect(seen(session)).toBe(original[1]);
    session.switchTo(1);
    session.advance(2500);
    expect(seen(session)).toBe(other);
  });

  test('starts no branch if it is the latest event', () => {
    const session = three();
    session.advance(500);
    session.act({ kind: 'crash', node: 'n1' });
    session.act({ kind: 'crash', node: 'n2' });
    expect(session.branches).toHaveLength(1);
    expect(session.branch.actions.map(({ at, nth }) => [at, nth])).toEqual([
      [500, 0],
      [500, 1],
    ]);
  });

  test('is replayed without starting another branch', () => {
    const session = three();
    session.advance(500);
    session.act({ kind: 'crash', node: 'n1' });
    session.advance(900);
    session.seek(3);
    session.advance(900);
    expect(session.branches).toHaveLength(1);
    expect(session.view().nodes[0]?.condition).toBe('down');
  });
});

describe('the address of a session', () => {
  test('opens the same moment in another session', () => {
    const session = three();
    session.advance(800);
    session.act({ kind: 'crash', node: leaderOf(session) ?? '' });
    session.advance(1234.567);
    session.act({ kind: 'heal' });
    const other = new Session(session.setup, reference, session.branch.actions);
    other.goTo(session.moment);
    expect(seen(other)).toBe(seen(session));
  });
});

describe('a run stops at', () => {
  const votesTwice: Election = {
    ...election,
    onRequestVote(state, from, message, world) {
      if (message.term === state.currentTerm) state.votedFor = null;
      election.onRequestVote(state, from, message, world);
    },
  };
  const alone = evenSetup(3, 1, evenLineup('election', 'mine'), 'quick');

  test('a broken invariant, with its name, and does not continue', () => {
    const session = new Session(alone, modulesBy('mine', { election: votesTwice }));
    session.act({ kind: 'fire', node: 'n1', timer: 'election' });
    session.act({ kind: 'fire', node: 'n2', timer: 'election' });
    session.advance(100);
    expect(session.broken).toMatch(/^Election Safety \(§5\.2\): n\d and n\d both lead term 1$/);
    expect([session.step(), session.act({ kind: 'heal' })]).toEqual([false, false]);
    session.back();
    expect(session.broken).toBeUndefined();
  });

  test('a broken invariant, and reaches the same moment after the code is fixed', () => {
    const session = new Session(alone, modulesBy('mine', { election: votesTwice }));
    session.act({ kind: 'fire', node: 'n1', timer: 'election' });
    session.act({ kind: 'fire', node: 'n2', timer: 'election' });
    session.advance(100);
    const { at } = session.moment;
    session.reload(modulesBy('mine'));
    expect(session.broken).toBeUndefined();
    expect(session.now).toBe(at);
    expect(session.branch.actions).toHaveLength(2);
  });

  test('a broken invariant, and returns to the previous moment after the code is fixed', () => {
    const session = new Session(alone, modulesBy('mine'));
    session.act({ kind: 'fire', node: 'n1', timer: 'election' });
    session.act({ kind: 'fire', node: 'n2', timer: 'election' });
    session.advance(100);
    session.reload(modulesBy('mine', { election: votesTwice }));
    expect(session.broken).toBeDefined();
    expect(session.now).toBeLessThan(100);
    session.reload(modulesBy('mine'));
    expect(session.now).toBe(100);
  });

  test('a handler that throws, once, and names its node', () => {
    const session = new Session(
      alone,
      modulesBy('mine', {
        election: {
          ...election,
          onElectionTimeout() {
            throw new Error('no idea');
          },
        },
      }),
    );
    session.advance(5000);
    expect(session.thrown).toMatchObject({ error: { message: 'no idea' } });
    expect(session.now).toBeLessThan(400);
    expect(session.happenings.at(-1)?.text).toMatch(/throws: no idea$/);
    session.advance(5000);
    expect(session.thrown).toBeDefined();
    session.advance(5000);
    session.advance(5000);
    expect(session.now).toBe(5000);
  });

  test('the same error again after stepping back, or after new code was loaded', () => {
    const session = new Session(alone, modulesBy('mine'));
    session.advance(2000);
    const throwing: Election = {
      ...election,
      onElectionTimeout() {
        throw new Error('no idea');
      },
    };
    session.reload(modulesBy('mine', { election: throwing }));
    expect(session.thrown).toMatchObject({ error: { message: 'no idea' } });
    session.seek(1);
    expect(session.thrown).toMatchObject({ error: { message: 'no idea' } });
    session.seek(2);
    expect(session.thrown).toMatchObject({ error: { message: 'no idea' } });
    session.back();
    session.back();
    expect(session.thrown).toBeUndefined();
  });

  test('an earlier error at the moment of an address, unless its node runs again', () => {
    const onElectionTimeout = (): never => {
      throw new Error('no idea');
    };
    const session = new Session(alone, modulesBy('mine', { election: { ...election, onElectionTimeout } }));
    session.act({ kind: 'fire', node: 'n1', timer: 'election' });
    session.act({ kind: 'crash', node: 'n2' });
    session.goTo({ at: 10, nth: 0 });
    expect(session.thrown).toMatchObject({ node: 'n1', error: { message: 'no idea' } });
    session.advance(20);
    expect([session.now, session.thrown]).toEqual([20, undefined]);
    session.act({ kind: 'restart', node: 'n1' });
    session.goTo({ at: 30, nth: 0 });
    expect(session.thrown).toBeUndefined();
  });

  test('a variable outside the state, because a replay would have other results', () => {
    let calls = 0;
    const counting: Election = {
      ...election,
      onElectionTimeout(state, world) {
        election.onElectionTimeout(state, world);
        state.currentTerm += calls++;
      },
    };
    const session = new Session(alone, modulesBy('mine', { election: counting }));
    session.advance(1000);
    expect(String(session.thrown?.error)).toContain('not deterministic');
  });
});

describe('an impossible action', () => {
  test('is reported, and is not an event of the cluster', () => {
    const session = three();
    session.act({ kind: 'drop', id: 999 });
    expect(session.happenings.at(-1)?.text).toBe('By hand: drop message 999, which was not possible');
  });
});

describe('a lost message', () => {
  test('is listed in the event that lost it, with the reason', () => {
    const session = new Session(evenSetup(3, 7, evenLineup('kv-store', 'reference')), modulesBy('reference'));
    session.act({ kind: 'cut', from: 'n1', to: 'n2' });
    session.act({ kind: 'crash', node: 'n3' });
    session.act({ kind: 'fire', node: 'n1', timer: 'election' });
    const cut = session.happenings.at(-1)?.lost.map(({ from, to, label, why }) => [from, to, label[0], why]);
    expect(cut).toEqual([['n1', 'n2', 'vote', 'cut']]);
    session.advance(100);
    const down = session.happenings.flatMap(({ lost }) => lost).filter(({ why }) => why === 'down');
    expect(down.map(({ from, to }) => [from, to])).toEqual([['n1', 'n3']]);
  });
});
