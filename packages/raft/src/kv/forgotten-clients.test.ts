/** Tests which first writes of a session a leader appends. */
import { expect, test } from 'vitest';
import { leader, logOf, testNode } from '../../testing/test-node.ts';
import { emptyLocks } from '../locks/lock-state.ts';
import { forgottenClientRules } from './forgotten-clients.ts';

const answer = { kind: 'expired' } as const;

for (const kind of ['Request', 'LockRequest']) {
  /** Returns the leader's answer. The clients have written the entries from 1 on, and 9,000 entries are applied. */
  function ask(clients: number, since: number | undefined, { session = 'new', unapplied = 0 } = {}): unknown {
    const log = logOf(...Array<number>(9_000 + unapplied).fill(2));
    const { state, run } = testNode(forgottenClientRules, { role: leader(), log, lastApplied: 9_000 });
    const known = Array.from({ length: clients }, (_, i) => ({ key: `c${1e4 + i}`, seq: 1, answer, usedAt: i + 1 }));
    if (kind === 'Request') state.kv.machine.sessions = known;
    else state.locks = { ...emptyLocks(), clients: known };
    const [[name, , reply] = []] = run('deliver', 'c', { kind, id: { session, seq: 1 }, since });
    return name === 'deliver' ? 'appended' : (reply as { answer: unknown }).answer;
  }
  const tooOld = { kind: 'too-old', index: 9_000 };

  test(`${kind}: a write is too old after 5,000 other clients, also if their entries are not applied yet`, () => {
    expect([ask(5_000, 0), ask(4_999, 0, { unapplied: 1 })]).toEqual([tooOld, tooOld]);
    expect([ask(4_999, 0), ask(5_000, 1), ask(5_000, undefined)]).toEqual(['appended', 'appended', 'appended']);
  });

  test(`${kind}: an old write gets its result if the store remembers it`, () => {
    expect(ask(5_000, 0, { session: 'c10007' })).toBe(answer);
  });
}
