import { expect, test } from 'vitest';
import { WriteHistory } from './write-history.ts';

test('only the latest value of a key, read after the kill of a leader, completes "put, kill, get"', () => {
  const history = new WriteHistory();
  history.recordLeaderKill('n1');
  history.recordWrite({ index: 3, key: 'city', value: 'Kyoto' });
  history.recordWrite({ index: 4, key: 'city', value: 'Nara' });
  expect(history.recordRead('city', 'Nara')).toBe(false);
  history.recordLeaderKill('n2');
  history.recordLeaderKill('n3');
  expect([history.recordRead('city', 'Kyoto'), history.recordRead('town', 'Nara')]).toEqual([false, false]);
  expect(history.recordRead('city', 'Nara')).toBe(true);
  expect(history.writes.filter(({ hasSurvived }) => hasSurvived)).toMatchObject([{ index: 4, killedLeader: 'n2' }]);
});
