import { Readable } from 'node:stream';
import { UserError } from '@weekend/system/errors';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { RunningCluster } from '../running-cluster.ts';
import type { NodeObservation } from './cluster-status.ts';
import { ProblemWatch } from './problem-watch.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** One letter per node: the Leader, a Follower, an Isolated follower, or `-` for a stopped node. Each term commits one entry. */
const observe = (letters: string, term: number): NodeObservation[] =>
  [...letters].map((letter, i) => {
    const node = { id: `n${i + 1}`, url: '' };
    const role = letter === 'L' ? 'leader' : 'follower';
    const view = { role, term, leader: null, lastIndex: term, commitIndex: term, connected: letter === 'I' ? 0 : 2 };
    return letter === '-' ? { ...node, life: 'stopped' } : { ...node, life: 'running', view };
  });

/** Returns a function that keeps the nodes in one state for some seconds, and returns all messages of that time. */
function watchCluster({
  timeoutFactor = 1,
  log = '',
  lineup = {},
  groups = async (): ReturnType<RunningCluster['groups']> => [],
} = {}): (letters: string, seconds: number, term?: number) => Promise<string> {
  const cluster = {
    config: { timeoutFactor, lineup },
    groups,
    listChangedFiles: async (_ids): Promise<string[]> => [],
    readLog: (_id, _part): AsyncIterable<string> => Readable.from([log]),
  } as RunningCluster;
  let nodes: NodeObservation[] = [];
  const watch = new ProblemWatch(async () => nodes);
  return async (letters, seconds, term = 1) => {
    nodes = observe(letters, term);
    const messages = new Set<string>();
    for (let i = 0; i < seconds; i++) {
      watch.read(cluster);
      await vi.advanceTimersByTimeAsync(500);
      for (const { message } of watch.read(cluster)) messages.add(message);
      await vi.advanceTimersByTimeAsync(500);
    }
    return [...messages].join('\n');
  };
}

test('elections and a stopped minority are no alarm, but a stopped majority is one until it ends', async () => {
  const keep = watchCluster();
  for (const nodes of ['LFFFF', '-FFFF', '-LFFF', '--FFF']) expect(await keep(nodes, 2)).toBe('');
  expect(await keep('--LFF', 9)).toBe('');
  expect(await keep('---FF', 3)).toContain('2 of 5 nodes run, and a leader needs 3');
  expect(await keep('--FFF', 1)).toBe('');
});

test('an election may take longer with a timeout factor', async () => {
  const keep = watchCluster({ timeoutFactor: 5 });
  expect(await keep('FFF', 10)).toBe('');
  expect(await keep('FFF', 1)).toContain('the cluster has no leader');
});

test('two elections are no alarm if the page was closed between them', async () => {
  const keep = watchCluster();
  await keep('FFF', 1);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(await keep('FFF', 1)).toBe('');
});

test('names a partition in which no side has a majority, without waiting for an election', async () => {
  const keep = watchCluster({ timeoutFactor: 5 });
  expect(await keep('III', 3)).toContain('connected nodes has 1 of 3, and a leader needs 2');
});

test.for([
  [['send (/app/packages/a.ts:1:2)', 'vote (/app/exercises/03/b.ts:7:9)'], ' (exercises/03/b.ts:7)'],
  [['C:\\my exercises\\exercises\\own\\b.ts:7:9'], ' (exercises\\own\\b.ts:7)'],
  [['vote (/course/b.ts:7:9)'], ' (b.ts:7)'],
  [['run (node:internal/main:7:9)'], ''],
] as const)('shows a crash at once, with its place in %j', async ([frames, place]) => {
  const error = 'n3 crashed in start: TypeError: x';
  const keep = watchCluster({ log: [error, ...frames].join('\n    at ') });
  expect(await keep('LF-', 1)).toBe(`n3 has stopped with an error: ${error}${place}`);
});

test('names both causes of leaders that keep changing, until a leader stays', async () => {
  const keep = watchCluster({ lineup: { election: 'exercises/03-election/election.ts' } });
  for (const term of [1, 2, 3]) expect(await keep('LFF', 2, term)).toBe('');
  expect(await keep('FLF', 30, 4)).toMatch(/keeps changing.*computer is busy.*your code/s);
  expect(await keep('FLF', 1, 4)).toBe('');
});

test('rare elections, and elections after stopped leaders, are no alarm', async () => {
  const keep = watchCluster();
  for (const term of [1, 2, 3, 4, 5]) expect(await keep('LFF', 20, term)).toBe('');
  for (const term of [6, 7, 8, 9, 10]) expect(await keep(term % 2 ? 'L-F' : '-LF', 1, term)).toBe('');
});

test('leaders that commit between two diagnoses count as changing, not as missing', async () => {
  const keep = watchCluster();
  for (const term of [1, 2, 3, 4]) expect(await keep('FFF', 1, term)).toBe('');
  expect(await keep('FFF', 1, 5)).toMatch(/^The leader keeps changing.*programs\.$/s);
  expect(await keep('FFF', 30, 5)).toContain('no leader');
});

const errorWith = (fields: object): Error => Object.assign(new Error('failed'), fields);

test.for([
  errorWith({ code: 'ENOENT' }),
  errorWith({ code: 'ECONNREFUSED' }),
  errorWith({ code: 'ECONNRESET' }),
  errorWith({ statusCode: 404 }),
  errorWith({ statusCode: 409 }),
  errorWith({ statusCode: 502 }),
  new UserError('Docker does not respond'),
])('a deleted cluster or a stopped Docker is no alarm: %j', async (error) => {
  expect(await watchCluster({ groups: () => Promise.reject(error) })('L--', 4)).toBe('');
});

test.for([new TypeError('failed'), errorWith({ code: 'ERR_INVALID_ARG_TYPE' }), errorWith({ statusCode: 400 })])(
  'shows any other error until a diagnosis succeeds: %j',
  async (error) => {
    let isBroken = true;
    const keep = watchCluster({ groups: async () => (isBroken ? Promise.reject(error) : []) });
    expect(await keep('LFF', 1)).toMatch(/^Cannot check the cluster for problems.*Error: failed$/);
    isBroken = false;
    await keep('LFF', 1);
    expect(await keep('LFF', 1)).toBe('');
  },
);
