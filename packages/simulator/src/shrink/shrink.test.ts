/** Shortens runs of a small test protocol. Every remaining step is needed, and the run breaks the same rule. */
import type { Protocol, Shape } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { type Options, type Simulation, simulate, unreliableNetwork } from '../index.ts';
import { type ReplayRun, replayScript, shrink } from './shrink.ts';

/** Each node regularly greets the others and counts the greetings in its state and on its disk. */
interface Greetings extends Shape {
  State: { peers: readonly string[]; heard: string[]; saved: number };
  Message: { kind: 'Hello'; nth: number };
  Timer: 'greet';
  Durable: { saved: number };
}

const greeter: Protocol<Greetings> = {
  start(_me, peers, { saved = 0 }, world) {
    world.setTimer('greet', 20, 60);
    return { peers, heard: [], saved };
  },
  onMessage(state, from, _message, world) {
    state.heard.push(from);
    state.saved += 1;
    world.save({ saved: state.saved });
    return undefined;
  },
  onTimer(state, _timer, world) {
    for (const peer of state.peers) world.send(peer, { kind: 'Hello', nth: state.heard.length });
    world.setTimer('greet', 20, 60);
    return undefined;
  },
};

type Rule = (state: Greetings['State'], node: string) => string | undefined;

const fiveNodes = ['n1', 'n2', 'n3', 'n4', 'n5'];

/** Returns a long recorded run with many faults, and a function that repeats it. */
function runAndShrink(rule: Rule, overrides: Partial<Options<Greetings>> = {}) {
  const options = (nodes: readonly string[]): Options<Greetings> => ({
    seed: 7,
    nodes: Object.fromEntries(nodes.map((node) => [node, greeter])),
    network: unreliableNetwork,
    afterTurn: (node, sim) => rule(sim.state(node) as Greetings['State'], node),
    ...overrides,
  });
  const original = simulate({ ...options(fiveNodes), record: true });
  original.run({ until: 5000 });
  let last: Simulation<Greetings> = original;
  const run: ReplayRun<Greetings> = ({ only, ...byHand }, act) => {
    last = simulate({ ...options(only), ...byHand, record: true });
    act(last);
    return last.broken;
  };
  const shrunk = shrink(original.trace, original.broken ?? '', run, { left: 50_000 });
  if (!shrunk) throw new Error('the run could not be followed');
  return { whole: original, small: shrunk, again: () => ({ ...replayScript(shrunk, run), trace: last.trace }) };
}

test('three of several hundred greetings are left, on as few nodes as possible', () => {
  const {
    whole: original,
    small: shrunk,
    again,
  } = runAndShrink(({ heard }) => (heard.filter((from) => from === 'n4').length === 3 ? 'three times n4' : undefined));
  expect(original.turns).toBeGreaterThan(30);
  expect(shrunk.nodes.length).toBe(2);
  expect(shrunk.nodes).toContain('n4');
  expect(shrunk.deeds.filter(({ kind }) => kind === 'deliver').length).toBe(3);
  expect(again().broken).toBe('three times n4');
});

test('only the necessary crash is left', () => {
  const { small: shrunk } = runAndShrink(
    ({ heard, saved }) => (heard.length === 1 && saved > 1 ? 'has forgotten' : undefined),
    {
      plan: [
        { at: 300, kind: 'crash', node: 'n2' },
        { at: 310, kind: 'restart', node: 'n2' },
        { at: 900, kind: 'crash', node: 'n3' },
        { at: 950, kind: 'restart', node: 'n3' },
      ],
    },
  );
  // Only one greeting, a crash, a restart and another greeting remain.
  expect(shrunk.deeds.map(({ kind }) => kind).filter((kind) => kind !== 'timer')).toEqual([
    'deliver',
    'crash',
    'restart',
    'deliver',
  ]);
});

test('no timer fires too early', () => {
  const { again } = runAndShrink(({ heard }) => (heard.length === 5 ? 'five' : undefined));
  const fired = again().trace.filter(({ kind }) => kind === 'timer');
  expect(fired[0]?.at).toBeGreaterThanOrEqual(20);
});

test('equal runs become equal scripts', () => {
  const rule: Rule = ({ heard }) => (heard.length === 9 ? 'nine' : undefined);
  expect(runAndShrink(rule).small).toEqual(runAndShrink(rule).small);
});

test('a crash in the middle of a turn stays in the middle of that turn', () => {
  // n1 greets all peers in one turn, so only a crash between two sends breaks this rule.
  const aim = { when: 'after', what: 'send', nth: 1 } as const;
  const { small: shrunk, again } = runAndShrink(() => undefined, {
    network: { delay: { min: 1, max: 5 } },
    plan: [{ at: 200, kind: 'crash', node: 'n1', aim }],
    afterTurn(_node, { trace, nodes }) {
      const sends = trace.filter((event) => event.kind === 'send' && event.from === 'n1');
      return sends.length % (nodes.length - 1) > 0 ? 'greeted only some peers' : undefined;
    },
  });
  expect(shrunk.deeds.filter((step) => 'crash' in step)).toMatchObject([{ kind: 'timer', node: 'n1', crash: aim }]);
  expect(again().broken).toBe('greeted only some peers');
});
