/** Tests that a store still recognizes a retry after many sessions, entries or terms. */
import { emptyMachine, type RequestId } from '@weekend/raft';
import { check } from '../check.ts';
import { formatRequest, put } from '../client-requests.ts';
import type { Follower, FollowerScenario } from '../follower.ts';

export const as = (session: string, seq: number): RequestId => ({ session, seq });

/**
 * A client that waits while 250 others write keeps its session: a copy is recognized, and the next write is applied. The rounds
 * find a store that removes all sessions when it has 1,000.
 */
export const manySessions: FollowerScenario = (n1) => {
  // These names are sorted after and before all others.
  const sessions = ['s1', 'a1'];
  for (const session of sessions) n1.applies(put('x', `write 1 of ${session}`), as(session, 1));
  for (let last = 1; last <= 5; last++) {
    const others = Array.from({ length: 250 }, (_, i) => put('x', `of client ${i}`));
    // A short log makes the calls of `class grade` faster.
    n1.compactsTo(n1.appliesAll(others, (i) => as(`client ${last}.${i}`, 1)));
    for (const seq of [last, last + 1])
      for (const session of sessions) {
        const value = `write ${seq} of ${session}`;
        const write = put('x', value);
        n1.applies(write, as(session, seq));
        const [found, expected] = [n1.gets('x').pairs[0]?.value ?? null, seq === last ? 'of client 249' : value];
        check(found === expected, 'session-forgotten', {
          write: formatRequest(write),
          session,
          seq,
          last,
          found,
          expected,
        });
      }
  }
  withFullList(n1, 5 * 250);
};

/** A busy cluster applies these entries within seconds, while one client waits. Code often cleans up at a round index. */
export const oldSession: FollowerScenario = (n1) => {
  n1.applies(put('x', 'first'), as('s1', 1));
  for (const [i, index] of [2 ** 16, 100_000].entries()) {
    n1.compactsTo(index - 1);
    n1.applies(put('x', 'second'), as('s2', i + 1));
    const retriedAt = n1.applies(put('x', 'first'), as('s1', 1));
    const found = n1.gets('x').pairs[0]?.value ?? null;
    check(found === 'second', 'old-session-forgotten', { index: retriedAt, found });
  }
};

/**
 * Finds a store that removes a recent session at a higher limit. Applying so many writes would take too long, so this test copies
 * the record of a1. It skips a store that has fields of its own there, and ends when the store has removed a session.
 */
function withFullList(n1: Follower, written: number): void {
  let expected = written;
  for (const [round, count] of [2_000, 5_000, 10_000].entries()) {
    const { machine } = n1.node.state.kv;
    const [a1, s1] = ['a1', 's1'].map((name) => machine.sessions.find(({ key }) => key === name));
    const hasOwnFields =
      Object.keys(machine).length > Object.keys(emptyMachine()).length || Object.keys({ ...a1 }).length > 4;
    if (!a1 || !s1 || hasOwnFields || machine.sessions.length < expected) return;
    const copies = Array.from({ length: count - 2 }, (_, i) => ({
      ...a1,
      key: `b${100_000 + i}`,
      answer: { ...a1.answer },
    }));
    machine.sessions = [a1, ...copies, s1];
    const recent = [as('s1', 7 + round), as(`a0.${round}`, 1)];
    const ids = [...recent, as(`t${round}`, 1), ...recent];
    n1.appliesAll(
      ['first', 'first', 'second', 'first', 'first'].map((value) => put('x', value)),
      (i) => ids[i] as RequestId,
    );
    const found = n1.gets('x').pairs[0]?.value ?? null;
    check(found === 'second', 'recent-session-removed', { count, found });
    expected = count + 2;
  }
}

/** A slow connection delivers a copy many writes and terms later. The follower applies it while it is far behind. */
export const lateCopy: FollowerScenario = (n1) => {
  const others = Array.from({ length: 130 }, () => put('y', 'a'));
  n1.appliesAll([put('x', 'first'), ...others], (i) => as('s1', i + 1));
  n1.term += 2_000;
  const last = n1.appliesAll([put('x', 'second'), put('x', 'first'), ...others], (i) =>
    i === 1 ? as('s1', 1) : as('s2', Math.max(1, i)),
  );
  const found = n1.gets('x').pairs[0]?.value ?? null;
  check(found === 'second', 'old-session-forgotten', { index: last - others.length, found, isLateCopy: true });
};
