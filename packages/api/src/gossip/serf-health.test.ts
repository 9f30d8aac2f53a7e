/** Tests when the leader ends the sessions of a node. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { parseNewSession } from '../requests/parse-session.ts';
import { watchSerfHealth } from './serf-health.ts';

type Statuses = Record<string, 'alive' | 'suspect' | 'failed'>;

/** Returns the sessions that n1 ends while gossip shows each list of members for some seconds. */
function endedSessions(phases: [seconds: number, Statuses][], role = 'leader', voters = 'n1,n2,n3'): string[] {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const ended = new Set<string>();
  let current: Statuses = {};
  const stop = watchSerfHealth({
    description: () => ({ role, voters }),
    members: () =>
      Object.entries(current).map(([name, status]) => ({
        name,
        address: { host: '127.0.0.1', port: 1 },
        status: status === 'failed' ? status : 'alive',
        isSuspect: status === 'suspect',
      })),
    sessions: () => [
      { key: 'of n2', node: 'n2', serfHealth: true },
      { key: 'of n3', node: 'n3', serfHealth: true },
      { key: 'of an earlier release', node: 'n3' },
    ],
    destroy: async (session) => ended.add(session),
  });
  for (const [seconds, statuses] of phases) {
    current = { n1: 'alive', ...statuses };
    vi.advanceTimersByTime(1000 * seconds);
  }
  stop();
  expect(vi.getTimerCount()).toBe(0);
  return [...ended];
}

const healthy: Statuses = { n2: 'alive', n3: 'alive' };
const oneFailed: Statuses = { n2: 'alive', n3: 'failed' };

test('only the leader ends sessions, and only those of a failed node that have the check', () => {
  expect(endedSessions([[10, oneFailed]])).toEqual(['of n3']);
  expect(endedSessions([[10, {}]], 'leader', 'n1')).toEqual(['of n2', 'of n3']);
  expect(endedSessions([[10, oneFailed]], 'follower')).toEqual([]);
  expect(endedSessions([[10, { n2: 'alive', n3: 'suspect' }]])).toEqual([]);
});

test('sessions survive if both followers pause and return one after the other', () => {
  expect(
    endedSessions([
      [10, healthy],
      [3, { n2: 'suspect', n3: 'failed' }],
      [12, { n2: 'failed', n3: 'failed' }],
      [4, oneFailed],
      [10, healthy],
    ]),
  ).toEqual([]);
});

test('a session survives a false report that its node refutes within three seconds', () => {
  const reportedFor = (seconds: number) =>
    endedSessions([
      [10, healthy],
      [seconds, oneFailed],
      [10, healthy],
    ]);
  expect(reportedFor(2.5)).toEqual([]);
  expect(reportedFor(3)).toEqual(['of n3']);
});

test('after all nodes restart, a node that stays unknown for five seconds has failed', () => {
  expect(endedSessions([[5, { n2: 'alive' }]])).toEqual([]);
  expect(endedSessions([[6, { n2: 'alive' }]])).toEqual(['of n3']);
});

test('a leader ends sessions only after more than half of the voters were alive for more than five seconds', () => {
  expect(endedSessions([[10, oneFailed]], 'leader', 'n1,n2,n3,n4')).toEqual([]);
  const afterPartition = (seconds: number) =>
    endedSessions([
      [10, {}],
      [seconds, oneFailed],
    ]);
  expect([afterPartition(5), afterPartition(5.5), endedSessions([[5.5, oneFailed]])]).toEqual([
    [],
    ['of n3'],
    ['of n3'],
  ]);
});

test.each([
  [{}, true],
  [{ Checks: ['serfHealth'] }, true],
  [{ Checks: [], NodeChecks: ['serfHealth'] }, true],
  [{ checks: [] }, false],
  [{ NodeChecks: [] }, false],
])('the session %j has the check: %s', (body, expected) => {
  expect(parseNewSession(body, 'n1', ['n1']).serfHealth).toBe(expected);
});
