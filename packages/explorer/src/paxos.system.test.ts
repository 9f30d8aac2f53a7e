/** Checks the ideas that lead to Paxos, from empty nodes and with the default budget. */
import { expect, test } from 'vitest';
import { checkConsensus, correctIdeas, stuckIdeas, unsafeIdeas } from '../testing/consensus.ts';
import { createPaxos } from '../testing/paxos.ts';

test.each(correctIdeas)('%s passes, and reaches both values', (_name, protocol) => {
  expect(checkConsensus(protocol).checked).toBe('a sample');
});

test.each(unsafeIdeas)('"%s" fails in a short run, which shows both values', (name, protocol) => {
  const needsThreeBallots = /first reported|without raising/.test(name);
  const earlierEvents = `(\\n .*){1,${needsThreeBallots ? 39 : 29}}`;
  expect(() => checkConsensus(protocol)).toThrow(
    new RegExp(`^Agreement: (\\w) and (\\w)(?=[^✘]*learned="\\1")${earlierEvents}\\n✘.*learned="\\2"`),
  );
});

test.each(stuckIdeas)('"%s" makes no progress while a node is down', (_name, protocol) => {
  expect(() => checkConsensus(protocol)).toThrow(/^Progress: .*(?=[^✘]*crash n)(\n .*){1,20}\n✘.*10,000 events/);
});

test('a Paxos that does nothing reaches no goal', () => {
  const idle = { ...createPaxos(), onMessage: () => undefined };
  expect(() => checkConsensus(idle, { eventually: undefined })).toThrow('No checked run reaches the goal "learn A"');
});
