/** Tests that counts limit the work for explaining a failed run. */
import type { Protocol, Shape, World } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { trySeeds } from '../seeds.ts';
import { contractFailure } from './contract-violation.ts';

/** Explains a run that always fails, after `turns` handler calls with two nodes, or `turnsAlone` with one. */
function explain(turns: number, turnsAlone: number, logLength = 0): { nodes: number; events: number; calls: number } {
  const seen = { nodes: 0, events: 0, calls: 0 };
  const node: Protocol<Shape> = {
    start(_me, _peers, _saved, world) {
      world.setTimer('tick', 1);
      return { log: new Array(logLength).fill(0) };
    },
    onMessage: () => undefined,
    onTimer(_state, _timer, world) {
      seen.calls++;
      world.setTimer('tick', 1);
    },
  };
  trySeeds({ seed: 1, seeds: 1 }, (seed, simulate) => {
    const sim = simulate({ seed, nodes: { n1: node, n2: node } });
    return {
      sim,
      fewest: 1,
      act() {
        sim.run({ when: () => sim.turns >= (sim.nodes.length === 1 ? turnsAlone : turns) });
        throw contractFailure('threw', { error: 'no progress' });
      },
      story(trace) {
        Object.assign(seen, { nodes: sim.nodes.length, events: trace.length });
        return { story: [] };
      },
    };
  });
  return seen;
}

test('a version with fewer nodes is stopped and rejected if it is much longer', () => {
  const { nodes, calls } = explain(100, 50_000);
  expect(nodes).toBe(2);
  // Each of the two nodes is left out once.
  expect(calls).toBeLessThan(2 * 2_500);
});

test('a version with fewer nodes is formatted completely if it is a little longer', () => {
  expect(explain(100, 200)).toMatchObject({ nodes: 1, events: 200 });
});

test('only the end of a long run is formatted', () => {
  const { nodes, events } = explain(8_000, 7_000);
  expect(nodes).toBe(1);
  expect(events).toBeLessThan(2_100);
});

test('the count of failing seeds ends at a very long run', () => {
  const tick = (world: World<Shape>): object => {
    world.setTimer('tick', 1);
    return {};
  };
  const n1: Protocol<Shape> = {
    start: (_me, _peers, _saved, world) => tick(world),
    onMessage: () => undefined,
    onTimer: (_state, _timer, world) => void tick(world),
  };
  const broken = trySeeds({ seed: 1, seeds: 20 }, (seed, simulate) => {
    const sim = simulate({ seed, nodes: { n1 } });
    function act(): void {
      if (seed === 1) throw contractFailure('threw', { error: 'no progress' });
      sim.run({ steps: seed === 13 ? 20_000 : 10 });
    }
    return { sim, act, story: () => ({ story: [] }) };
  });
  expect(broken?.chance).toEqual({ failing: 1, tried: 12 });
});

test('fewer events are formatted if the states are large', () => {
  expect(explain(1_500, 1_500).events).toBe(1_500);
  expect(explain(1_500, 1_500, 2_000).events).toBeLessThan(550);
});
