/** Compares the HTTP API with a real Consul. `COMPARED_REQUESTS=10000` sends more random requests. */

import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startTestCluster } from '@weekend/api/testing';
import { neverAborted } from '@weekend/system/wait-until';
import { afterAll, expect, test } from 'vitest';
import { startConsul } from '../../src/bench/http/consul.ts';
import type { HttpCluster } from '../../src/bench/http/http-cluster.ts';
import { differentCases, equalCases } from './cases.ts';
import { ComparedServer, type Ignored, type Observed, type RequestLine } from './comparison.ts';
import { RandomRequests } from './random-requests.ts';

const options = { tags: ['consul'] };
const requestsPerSeed = 250;
const seedCount = Math.ceil(Number(process.env.COMPARED_REQUESTS ?? 500) / requestsPerSeed);

let consul: HttpCluster | undefined;
afterAll(() => consul?.down());

type SendToBoth = (line: RequestLine, ignored?: Ignored) => Promise<[ours: Observed, consul: Observed]>;

/** Starts a new node of ours, and removes the keys and sessions of the Consul that all tests share. */
async function startBoth(): Promise<SendToBoth> {
  consul ??= await startConsul(mkdtempSync(join(tmpdir(), 'weekend-consul-')), 1, neverAborted);
  const [{ port }] = await consul.nodes();
  const cleaner = new ComparedServer(port);
  await cleaner.send('DELETE kv/?recurse');
  const { body: sessions } = await cleaner.send('GET session/list');
  for (const { ID } of sessions as { ID: string }[]) await cleaner.send(`PUT session/destroy/${ID}`);
  const cluster = await startTestCluster({ size: 1 });
  const ours = new ComparedServer(Number(cluster.node(await cluster.leader()).http?.port));
  const theirs = new ComparedServer(port);
  return (line, ignored) => Promise.all([ours.send(line, ignored), theirs.send(line, ignored)]);
}

test.for(Object.entries(equalCases))('equals Consul: %s', options, async ([, lines]) => {
  const send = await startBoth();
  for (const line of lines) {
    const [ours, theirs] = await send(line);
    expect.soft(ours, line.slice(0, 200)).toEqual(theirs);
  }
});

test.for(Object.entries(differentCases))('differs from Consul as documented: %s', options, async ([name, lines]) => {
  expect(readFileSync(new URL('../../../api/README.md', import.meta.url), 'utf8')).toContain(`\n| ${name} |`);
  const send = await startBoth();
  for (const [i, line] of lines.entries()) {
    const [ours, theirs] = await send(line);
    if (i < lines.length - 1) expect(ours, line).toEqual(theirs);
    else expect(ours, line).not.toEqual(theirs);
  }
});

test.for(Array.from({ length: seedCount }, (_, i) => i + 1))(
  'equals Consul: random requests, seed %i',
  options,
  async (seed) => {
    const send = await startBoth();
    const requests = new RandomRequests(seed);
    for (let i = 0; i < requestsPerSeed; i++) {
      const line = requests.next();
      const [ours, theirs] = await send(line, { indexHeader: /\?(recurse|keys)/.test(line) });
      expect(ours, `request ${i}: ${line}`).toEqual(theirs);
      requests.observe(theirs.body);
    }
  },
);
