/** Tests when the nodes of a cluster agree on a leader. */
import { expect, test } from 'vitest';
import { findAgreedLeader, type NodeObservation, type NodeStatus } from './cluster-status.ts';

const view = (changes: Partial<NodeStatus>): NodeStatus => ({
  role: 'follower',
  term: 2,
  leader: 'n1',
  lastIndex: 0,
  commitIndex: 0,
  connected: 2,
  ...changes,
});
const running = (id: string, changes: Partial<NodeStatus> = {}): NodeObservation => ({
  id,
  life: 'running',
  url: '',
  view: view(changes),
});
const leader = running('n1', { role: 'leader' });

test('returns the leader if all nodes follow it in its term', () => {
  expect(findAgreedLeader([leader, running('n2'), running('n3')])).toEqual({ leader: 'n1', term: 2 });
});

test.each<[string, NodeObservation]>([
  ['a node is in an older term', running('n3', { term: 1 })],
  ['a node knows no leader', running('n3', { leader: null })],
  ['a node follows another leader', running('n3', { leader: 'n2' })],
  ['there is a second leader', running('n3', { role: 'leader', leader: 'n3' })],
  ['a running node does not respond', { id: 'n3', life: 'running', url: '' }],
])('returns no leader if %s', (_, third) => {
  expect(findAgreedLeader([leader, running('n2'), third])).toBeUndefined();
});

test('ignores stopped and paused nodes', () => {
  const stoppedNodes: NodeObservation[] = [
    { id: 'n2', life: 'stopped', url: '' },
    { id: 'n3', life: 'paused', url: '' },
  ];
  expect(findAgreedLeader([leader, ...stoppedNodes])).toEqual({ leader: 'n1', term: 2 });
});

test('returns no leader if the leader that the nodes name is stopped', () => {
  expect(findAgreedLeader([{ id: 'n1', life: 'stopped', url: '' }, running('n2'), running('n3')])).toBeUndefined();
});
