import { expect, test } from 'vitest';
import { StreamState } from './stream-state.ts';

function replayAfter(...events: { kind: string }[]) {
  const state = new StreamState();
  for (const event of events) state.update(event.kind, event);
  return state.replay().map(([, data]) => data);
}

const cluster = (...nodes: object[]) => ({ kind: 'cluster', cluster: nodes.length > 0 ? { nodes } : null });

test('a new listener gets only the newest code', () => {
  const code = (version: number) => ({ kind: 'code', version });
  expect(replayAfter()).toEqual([]);
  expect(replayAfter(code(1), code(2), { kind: 'grade' })).toEqual([code(2)]);
});

test('a new listener gets the cluster with the newest state of each node', () => {
  const node = (term: number) => ({ kind: 'node', id: 'n2', state: { term } });
  expect(replayAfter(cluster(), cluster({ id: 'n1' }, { id: 'n2' }), node(1), node(2))).toEqual([
    cluster({ id: 'n1' }, { id: 'n2', state: { term: 2 } }),
  ]);
});

test('a new listener gets the chart of the latest clients, until the cluster ends', () => {
  const load = (at: number) => ({ kind: 'load', sample: { at } });
  const running = cluster({ id: 'n1' });
  expect(replayAfter(running, load(9), load(1), running, load(2))).toEqual([running, load(1), load(2)]);
  expect(replayAfter(running, load(1), cluster())).toEqual([cluster()]);
});

test('a new listener gets the newest scenario from its start, and no other lines', () => {
  const line = { kind: 'line' };
  const play = (scenario: string) => [{ kind: 'playing', scenario }, line, { kind: 'verdict', scenario }];
  expect(replayAfter(cluster(), line)).toEqual([cluster()]);
  expect(replayAfter(cluster(), ...play('a'), ...play('b'), line)).toEqual([cluster(), ...play('b')]);
});
