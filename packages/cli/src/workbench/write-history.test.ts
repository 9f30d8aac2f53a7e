import type { NodeObservation } from '@weekend/cluster/status/cluster-status';
import { expect, test } from 'vitest';
import { WriteHistory } from './write-history.ts';

test('only the latest value of a key, read after the kill of a leader, completes "put, kill, get"', () => {
  const history = new WriteHistory();
  history.recordLeaderKill('n1');
  history.recordWrite({ index: 3, key: 'city', value: 'Kyoto' });
  history.recordWrite({ index: 4, key: 'city', value: 'Nara' });
  history.recordRead('city', 'Nara', []);
  history.recordLeaderKill('n2');
  history.recordLeaderKill('n3');
  history.recordRead('city', 'Kyoto', []);
  history.recordRead('town', 'Nara', []);
  expect(history.writes.filter(({ hasSurvived }) => hasSurvived)).toEqual([]);
  history.recordRead('city', 'Nara', []);
  expect(history.writes.filter(({ hasSurvived }) => hasSurvived)).toMatchObject([{ index: 4, killedLeader: 'n2' }]);
});

test('a write keeps the leader and the nodes of the first read after the kill', () => {
  const node = (id: string, role: string, commitIndex: number) => ({ id, view: { role, term: 2, commitIndex } });
  const history = new WriteHistory();
  history.recordWrite({ index: 4, key: 'city', value: 'Nara' });
  history.recordLeaderKill('n1');
  for (const nodes of [
    [{ id: 'n1' }, node('n2', 'leader', 6), node('n3', 'follower', 4), node('n4', 'follower', 3)],
    [node('n4', 'leader', 7)],
  ])
    history.recordRead('city', 'Nara', nodes as NodeObservation[]);
  expect(history.writes[0]?.survival).toEqual({ index: 4, leader: 'n2', term: 2, holders: ['n2', 'n3'] });
});
