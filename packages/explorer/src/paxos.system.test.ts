/** Checks Paxos from empty nodes, with the default budget. The search alone reaches none of these mistakes. */
import { expect, test } from 'vitest';
import { createPaxos, mistakes, optionsFor } from '../testing/paxos.ts';
import { checkProtocol } from './check-protocol.ts';

test('a correct Paxos passes, and reaches both values', () => {
  expect(checkProtocol(optionsFor(createPaxos())).checked).toBe('a sample');
});

test.each(mistakes)('a Paxos that %s fails in at most 30 events, which show both values', (mistake) => {
  const check = () => checkProtocol(optionsFor(createPaxos(mistake)));
  expect(check).toThrow(/^Agreement: (\w) and (\w)(?=[^✘]*learned="\1")(\n .*){1,29}\n✘.*learned="\2"$/);
});

test('a Paxos that does nothing fails', () => {
  const idle = { ...createPaxos(), onMessage: () => undefined };
  expect(() => checkProtocol(optionsFor(idle))).toThrow('No checked run reaches the goal "learn A"');
});
