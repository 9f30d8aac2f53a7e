import { expect, test } from 'vitest';
import { limitLookups, reserveLookupThreads } from './host-lookup.ts';

/** Returns a limited lookup whose DNS server replies only when the test calls `reply`. */
function createLookups() {
  const started: { host: string; reply(error: Error | null, address: string): void }[] = [];
  const results: string[] = [];
  const limited = limitLookups((host, _options, reply) => void started.push({ host, reply }));
  function lookUp(host: string, times = 1, family = 0): void {
    for (let i = 0; i < times; i++)
      limited(host, { family }, (error, address) => results.push(`${host} ${error?.message ?? address}`));
  }
  return { started, results, lookUp };
}

test.each([2, 20, 100])('%i missing nodes leave a thread for the name of a running node', (missing) => {
  const { started, results, lookUp } = createLookups();
  const peers = Array.from({ length: missing + 1 }, (_, i) => ({ host: `n${i}`, port: 1 }));
  const env: NodeJS.ProcessEnv = {};
  reserveLookupThreads(peers, env);
  for (const { host } of peers.slice(1)) lookUp(host, 50);
  lookUp('n0');
  expect(started.length).toBeLessThanOrEqual(Number(env.UV_THREADPOOL_SIZE) / 2);
  started.at(-1)?.reply(null, '10.0.0.2');
  expect(results).toEqual(['n0 10.0.0.2']);
});

test('a restarted node is found while an earlier lookup still waits, and each caller gets one result', () => {
  const { started, results, lookUp } = createLookups();
  lookUp('n1', 2);
  started[1]?.reply(null, '10.0.0.2');
  started[0]?.reply(new Error('not found'), '');
  expect(results).toEqual(['n1 10.0.0.2', 'n1 10.0.0.2']);
});

test('an error reaches the callers beyond the limit, and is not remembered', () => {
  const { started, results, lookUp } = createLookups();
  lookUp('n1', 5);
  started[0]?.reply(new Error('not found'), '');
  lookUp('n1');
  started[3]?.reply(null, '10.0.0.2');
  expect(results).toEqual([...Array(5).fill('n1 not found'), 'n1 10.0.0.2']);
});

test('a caller does not get the result for other options', () => {
  const { started, results, lookUp } = createLookups();
  lookUp('n1');
  lookUp('n1', 1, 4);
  started[0]?.reply(null, '::1');
  expect(results).toEqual(['n1 ::1']);
});

test.each([
  ['10.0.0.2', {}],
  ['::1', {}],
  ['n1', { UV_THREADPOOL_SIZE: '6' }],
])('the thread pool keeps its size for %s with %o', (host, before) => {
  const env = { ...before };
  reserveLookupThreads([{ host, port: 1 }, undefined], env);
  expect(env).toEqual(before);
});
