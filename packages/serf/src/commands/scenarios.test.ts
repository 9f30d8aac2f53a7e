/** Tests the last check of `join` with a fake agent, because a real one suspects a correct member only on a busy computer. */
import { expect, test } from 'vitest';
import type { Peer } from './peers.ts';
import { scenarios } from './scenarios.ts';
import type { StudentProcess } from './student-process.ts';

test.for([
  ['event', true],
  ['leave', false],
] as const)('if a suspicion expires after the %s, the member counts as left: %s', async ([request, hasLeft]) => {
  let timeouts = 0;
  const peer: Partial<Peer> = {
    name: 's1',
    sendEvent: async () => {},
    hasReceived: () => true,
    statusOf: async () => 'left',
    countTimeouts: () => timeouts,
  };
  const student: Partial<StudentProcess> = {
    name: 'ada',
    view: async () => undefined,
    async ask({ kind }) {
      if (kind === request) timeouts += 1;
    },
  };
  const results: boolean[] = [];
  const join = scenarios.find(({ name }) => name === 'join');
  await join?.run({
    peers: [peer as Peer],
    student: student as StudentProcess,
    printLine() {},
    expect: async (_, condition) => void results.push(await condition()),
  });
  expect(results.at(-1)).toBe(hasLeft);
});
