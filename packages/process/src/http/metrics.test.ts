/** Tests that a value which changes all the time is never a label. */
import { expect, test } from 'vitest';
import { createCounters } from '../counters.ts';
import { metricsText } from './metrics.ts';

test('the lag is a number for each peer', () => {
  const state = { commitIndex: 9_000, lagging: 'n2=8326,n3=0' };
  const lines = metricsText({ id: 'n1', uptimeMs: 0, state, peers: {}, counters: createCounters() }).split('\n');
  expect(lines.filter((line) => /n[23]/.test(line))).toEqual([
    'weekend_peer_lag_entries{peer="n2"} 674',
    'weekend_peer_lag_entries{peer="n3"} 9000',
  ]);
});
