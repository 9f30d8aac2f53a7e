/** §8, the state machine: tests that a put stores its pair, with the same indexes as in Consul. */
import type { KeyValue } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { anyLog } from '../any-log.ts';
import { check } from '../check.ts';
import { formatRequest, get, put, remove } from '../client-requests.ts';
import { type KvScenario, kvScenario } from '../cluster.ts';
import { runFollowerScenarios } from '../follower.ts';
import { forWrites } from '../node.ts';
import { describe } from '../sent-requests.ts';
import { getsAfter, longestValue, unusualKeys, unusualValues } from './stored-keys.ts';

export const indexes: MilestoneTest<KeyValue> = (stage, randomOptions) =>
  runFollowerScenarios(stage, { ...forWrites, tested: ['flags'] }, [
    getsAfter(
      [42, 1, 0, Number.MAX_SAFE_INTEGER].map((flags) => put('foo', 'a', { flags })),
      exact,
    ),
    getsAfter([put('b', '1'), put('a', '2'), put('c', '3'), put('b/b', '4'), remove('c'), remove('b')], {
      ...exact,
      missing: ['b/'],
    }),
    getsAfter(['no-op', put('foo', 'a'), 'no-op'], { ...exact, missing: ['undefined'] }),
    getsAfter([...['', ...unusualKeys].map((key) => put(key, `${key}!`)), remove('')], exact),
    getsAfter(
      [...unusualValues, longestValue, ''].map((value) => put('foo', value)),
      exact,
    ),
    {
      large: getsAfter(
        Array.from({ length: 50 }, (_, i) => put(`k${(i * 7) % 50}`, `${i}`)),
        exact,
      ),
    },
    ...anyLog(randomOptions),
  ]);

const exact = { comparesIndexes: true };

/** The flags must also pass through the leader's `onRequest`. Other milestones report a missing value. */
export const flagsOfClients: KvScenario = kvScenario(3, (cluster) => {
  for (const session of [null, 's1'])
    for (const [i, expected] of [42, 0, Number.MAX_SAFE_INTEGER].entries()) {
      const write = put('x', `v${session ? i + 4 : i + 1}`, { flags: expected });
      cluster.ask('n1', write, { session, seq: i + 1 });
      cluster.passes(60);
      const read = cluster.ask('n1', get('x', 'stale'));
      const [pair] = read.answers.flatMap((answer) => (answer.kind === 'read' ? answer.pairs : []));
      if (pair?.value !== write.value) return;
      const values = { write: formatRequest(write), field: 'flags', found: pair.flags, expected };
      check(pair.flags === expected, 'flags-lost', { ...describe(read), ...values });
    }
});
