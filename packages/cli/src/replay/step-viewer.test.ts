/** Tests the view of a failing run, and its text for a pipe. */
import { stripVTControlCharacters } from 'node:util';
import type { CallValues, LineRun } from '@weekend/grading/code-lines';
import type { Shape, Trace } from '@weekend/protocol';
import { displayWidth } from '@weekend/system/terminal/text';
import type { Failure } from '@weekend/workshop/grade';
import { findStage } from '@weekend/workshop/stages';
import { expect, test } from 'vitest';
import type { Key } from '../watch/keys.ts';
import { plainRunLines } from './call-lines.ts';
import { StepViewer } from './step-viewer.ts';

const stage = findStage('gossip');

function callOf(number: number, texts: string[], event?: number): CallValues {
  const place = { file: 'gossip.ts', line: 7 };
  const runs = texts.map((each, order): LineRun => {
    const [label = '', text = ''] = each.split(' = ');
    const repetitions = texts.length > 1 ? [{ kind: 'pass' as const, number: order + 1, count: texts.length }] : [];
    return {
      order,
      depth: 0,
      lines: [7],
      repetitions,
      begins: true,
      inputs: [{ kind: 'value', label, text }],
      results: [],
    };
  });
  const turn = event === undefined ? {} : { turn: { event, node: 'n1' } };
  return { name: 'f', number, ...turn, lines: [{ ...place, text: 'x++;' }], printed: [], rows: [{ ...place, runs }] };
}

const failureOf = (fields: Partial<Failure>): Failure => ({
  kind: 'broken',
  rule: 'the rule',
  message: '',
  story: [],
  replay: '',
  hint: '',
  ...fields,
});

function screenAfter(failure: Failure, ...keys: Key[]): string {
  const viewer = new StepViewer(stage, failure, 'q quit');
  let lines = viewer.render(24, 80);
  for (const key of keys) {
    viewer.press(key);
    lines = viewer.render(24, 80);
  }
  expect(lines).toHaveLength(24);
  expect(Math.max(...lines.map((line) => displayWidth(line)))).toBeLessThanOrEqual(80);
  return stripVTControlCharacters(lines.join('\n'));
}

test('starts at the report’s call, and moves by call or by event', () => {
  const trace = [1, 2, 3, 4].map((at) => ({ kind: 'crash', at, node: `n${at}` })) as unknown as Trace<Shape>;
  const calls = [callOf(10, ['x = 1'], 0), callOf(11, ['x = 2'], 2), callOf(12, ['x = 3'], 3)];
  const events = [{ text: 'First.', event: 0 }, { text: '… 1 event' }, { text: 'Third.', event: 2 }];
  const explanation = { events } as unknown as Failure['explanation'];
  const failure = failureOf({ trace, calls, values: calls[1] as CallValues, explanation });
  expect(screenAfter(failure)).toMatch(/^Call 2 of 3: f at n1\nEvent 2: Third\.\n.*↳ x = 2/s);
  expect(screenAfter(failure, 'previous', 'previous')).toMatch(/^Call 1 .*Event 1: First\..*↳ x = 1/s);
  // The report does not list this event, so it has no number.
  expect(screenAfter(failure, 'up')).toMatch(/^n2 crashes[^↳]*$/);
  expect(screenAfter(failure, 'first', 'next', 'next', 'next')).toMatch(/↳ x = 3/);
  expect(screenAfter(failure, 'next', 'down')).toMatch(/^✘ the rule/);
});

test('each call of an event ends with its own outcome, and an event without a call with that of the event', () => {
  const trace = [
    { kind: 'boot', at: 0, node: 'n1', saved: {}, state: { applied: 0, term: 1 } },
    { kind: 'timer', at: 1, node: 'n1', timer: 'tick', state: { applied: 1, term: 1 } },
    { kind: 'save', at: 1, node: 'n1', changes: { size: 1 } },
    { kind: 'timer', at: 2, node: 'n1', timer: 'tick', state: { applied: 1, term: 2 } },
  ] as unknown as Trace<Shape>;
  const outcome = { changes: [{ path: 'applied', before: 0, after: 1 }], effects: [{ saved: { size: 1 } }] };
  const failure = failureOf({ trace, calls: [{ ...callOf(0, ['x = 1'], 1), outcome }, callOf(1, ['x = 2'], 1)] });
  expect(screenAfter(failure, 'previous')).toMatch(/↳ x = 1\n +changed: applied: 0 → 1\n +saves size=1\n\n/);
  expect(screenAfter(failure)).toMatch(/↳ x = 2\n\n/);
  expect(screenAfter(failure, 'down')).toMatch(/changed: term: 1 → 2\n\n/);
});

test('each pass of a long loop can be reached', () => {
  const passes = Array.from({ length: 40 }, (_, i) => `i = ${i};`);
  const failure = failureOf({ calls: [callOf(0, passes)] });
  expect(screenAfter(failure)).toMatch(/i = 1;\n.*36 more. Press a.*\n.*i = 38;/);
  expect(plainRunLines(stage, failure).join('\n')).toMatch(/i = 1;\n.*36 more\n.*i = 38;/);
  const pages = [screenAfter(failure, 'all'), screenAfter(failure, 'all', 'down')].join();
  for (const pass of passes) expect(pages).toContain(pass);
});

test('a string keeps its spaces', () => {
  expect(screenAfter(failureOf({ calls: [callOf(0, ['key = "a,   b:  |"'])] }))).toContain('↳ key = "a,   b:  |"');
});

test('a pipe gets the values of the last 50 calls up to the report’s', () => {
  const calls = Array.from({ length: 70 }, (_, i) => callOf(i, [`x = ${i};`]));
  const text = plainRunLines(stage, failureOf({ calls, values: calls[59] as CallValues })).join('\n');
  expect(text.match(/x = \d+/g)).toEqual(calls.slice(10, 60).map(({ number }) => `x = ${number}`));
  expect(text).toContain('left out (20)');
  expect(plainRunLines(stage, failureOf({ calls: calls.slice(0, 50) })).join()).not.toContain('left out');
});

test('only a failure with a run says that its values could not be recorded', () => {
  expect(plainRunLines(stage, failureOf({})).join()).toContain('could not be recorded');
  expect(plainRunLines(stage, failureOf({ kind: 'not-written' })).join()).not.toContain('could not be recorded');
});
