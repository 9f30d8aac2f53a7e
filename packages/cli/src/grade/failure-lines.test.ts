/** Tests which events a report leaves out to fit on a screen. */
import type { Failure } from '@weekend/workshop/grade';
import { findStage } from '@weekend/workshop/stages';
import { expect, test } from 'vitest';
import { failureLines } from './failure-lines.ts';

const events = Array.from({ length: 40 }, (_, i) => ({ text: `Event ${i}.` }));
const common = { kind: 'broken', rule: '', hint: '' } as const;

function countEvents(fields: Partial<Failure>): number {
  const shown = {
    stage: findStage('gossip', 'test'),
    file: 'gossip.ts',
    explanation: { ...common, id: 'precedence', title: '', found: 'Wrong.', events },
    failure: { ...common, message: '', story: [], replay: '', ...fields },
  };
  return failureLines(shown, { columns: 100, rows: 36 }).filter((line) => line.includes('Event ')).length;
}

test('a report keeps all events only of a protocol without words of its own', () => {
  expect(countEvents({})).toBeLessThan(40);
  expect(countEvents({ isAnyProtocol: true })).toBe(40);
});
