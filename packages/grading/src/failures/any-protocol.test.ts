/** Tests the search, the report and the diagram of an added stage, whose protocol has no words of its own. */
import type { Protocol } from '@weekend/protocol';
import { drawLayout, layOut } from '@weekend/trace-view/diagram';
import { decodeWords } from '@weekend/trace-view/words';
import { expect, test } from 'vitest';
import { CheckFailed } from '../check.ts';
import { everyOrder, searchOnly } from '../exhaustive.ts';
import { runMilestone } from '../run-milestone.ts';
import { trySeeds } from '../seeds.ts';
import type { MilestoneTest, RandomOptions } from '../suite.ts';
import { formatAnyProtocol } from './format-events.ts';

/** `role` and `Put` also have a meaning in the built-in stages. */
interface Counter {
  State: { role: string; peers: readonly string[]; count: number };
  Message: { kind: 'Put'; count: number };
  Timer: 'tick';
  Durable: object;
}

/** Each node passes a growing number on to its peers. */
const counter: Protocol<Counter> = {
  start(me, peers, _saved, world) {
    if (me === 'n1') world.send('n2', { kind: 'Put', count: 1 });
    return { role: 'counter', peers, count: 0 };
  },
  onMessage(state, _from, { count }, world) {
    if (count <= state.count) return;
    state.count = count;
    for (const peer of state.peers) world.send(peer, { kind: 'Put', count: count + 1 });
  },
  onTimer: () => undefined,
};

const nodes = { n1: counter, n2: counter, n3: counter };
const tooLarge = (state: Counter['State'] | undefined) => (state?.count === 22 ? new CheckFailed('22') : undefined);

const search =
  (runs: { runs: number }): MilestoneTest<object> =>
  () =>
    everyOrder<Counter, object>(
      {
        nodes,
        irrelevantMessages: 'kept',
        budget: { states: 20, ...runs },
        invariants: [{ name: 'Small', check: ({ state }) => tooLarge(state) }],
      },
      formatAnyProtocol,
    );

const checkEachTurn: MilestoneTest<object> = (_stage, options) =>
  trySeeds<Counter>(options, (seed, simulate) => {
    const sim = simulate({
      seed,
      nodes,
      afterTurn(node, run) {
        const failure = tooLarge(run.state(node));
        if (failure) throw failure;
        return undefined;
      },
    });
    return { sim, act: () => sim.run({ steps: 500 }), story: formatAnyProtocol };
  });

const run = (suiteTest: MilestoneTest<object>, options?: Partial<RandomOptions>) =>
  runMilestone(
    { id: 'small', title: '', points: 0, rule: '', hint: '', run: suiteTest },
    {},
    { seed: 1, seeds: 1, ...options },
  );

test.each([
  ['the random runs of `everyOrder`', search({ runs: 100 })],
  ['a check in `afterTurn`', checkEachTurn],
])('a failure of %s shows each needed event with its fields, and marks the last one', async (_, suiteTest) => {
  const outcome = await run(suiteTest);
  if (outcome.kind !== 'broken') throw new Error(`Expected a failure, but the outcome is ${outcome.kind}`);
  const { events = [], trace = [], event, isAnyProtocol } = outcome.broken;
  const counts = Array.from({ length: 22 }, (_, i) => i + 1);

  const deliveries = events.filter(({ role }) => role !== 'sent');
  expect(deliveries.map(({ text }) => decodeWords(text, 'en').replaceAll(/n\d/g, 'N'))).toEqual(
    counts.map((count) => `N sends \`Put count=${count}\` to N. Now N has \`count=${count}\``),
  );
  expect(deliveries.findIndex(({ role }) => role === 'deciding')).toBe(21);

  const html = drawLayout(layOut(trace, { deciding: event ?? undefined, isAnyProtocol }), { language: 'en' });
  for (const count of counts) expect(html).toMatch(new RegExp(`>Put count=${count}<.*>count=${count}<`));
  expect(html).toMatch(/lanes-deciding.*>count=22<.*✘/);
});

test('a passed milestone lists a search that stopped at its budget, on request', async () => {
  expect(await run(search(searchOnly))).toEqual({ kind: 'passed' });
  expect(await run(search(searchOnly), { listsStoppedSearches: true })).toEqual({
    kind: 'passed',
    stoppedSearches: [{ states: 20, runs: 0 }],
  });
});

test('reports the mistake if a run with fewer faults leaves a node stopped, and the test reads its state', () => {
  const violation = trySeeds<Counter>({ seed: 1, seeds: 1 }, (seed, simulate) => {
    const sim = simulate({
      seed,
      nodes,
      plan: [
        { at: 10, kind: 'crash', node: 'n1' },
        { at: 20, kind: 'restart', node: 'n1' },
        { at: 30, kind: 'heal' },
      ],
    });
    const act = (): void => {
      sim.run({ until: 40 });
      const { count } = sim.state('n1') as Counter['State'];
      if (count < 1_000) throw new CheckFailed('too small');
    };
    return { sim, act, story: formatAnyProtocol };
  });
  expect(violation?.message).toBe('too small');
});
