/** Tests `weekend bench cluster`: a measurement, and the messages for invalid options. */

import { readdirSync } from 'node:fs';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { neverAborted } from '@weekend/system/wait-until';
import { fullLineup } from '@weekend/workshop/testing/submissions';
import { weekend } from '@weekend/workshop/testing/weekend';
import { expect, test } from 'vitest';
import { listClusterConfigs } from '../config/cluster-config.ts';
import { compare } from './compare.ts';
import { compareHttp, httpReportLines } from './http/compare-http.ts';
import { workloads } from './measure.ts';

test.for([
  ['--nodes 3,ten', '--nodes is "ten". Expected: a whole number from 1 to 9'],
  ['--seconds 0', '--seconds is "0". Expected: a whole number from 1 to 600'],
  ['--fail-overs -1', '--fail-overs is "-1". Expected: a whole number from 0 to 1000'],
  ['--lineup log-replication=/nowhere.ts', '/nowhere.ts does not exist'],
])('weekend bench cluster %s: %s', async ([words, sentence]) => {
  const { code, stdout, stderr } = await weekend('bench', 'cluster', ...(words as string).split(' '));
  expect(stderr).toContain(sentence);
  expect(stderr).toMatch(/^Cannot [^\n]+\n$/);
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
});

test('measures one node and leaves no cluster behind', { timeout: 120_000 }, async () => {
  const options = { lineup: fullLineup, measured: 50, failOvers: 20, withEtcd: false, home: '', signal: neverAborted };
  const messages: string[] = [];
  const { ours } = await compare(1, { ...options, printLine: (line) => messages.push(line) });
  expect(ours.loads.map(({ work, inFlight }) => `${work} ${inFlight}`)).toEqual(
    workloads.flatMap(([work, sizes]) => sizes.map((inFlight) => `${work} ${inFlight}`)),
  );
  expect(messages).toContain('one node: Raft Weekend: writes, 256 requests in flight');
  expect(ours.failOvers).toBeUndefined();
  expect(listClusterConfigs().filter(({ owner }) => owner === process.pid)).toEqual([]);
});

test('measures the HTTP API beside Consul and removes its data', { tags: ['consul'], timeout: 120_000 }, async () => {
  const home = temporaryFolder();
  const report = await compareHttp(
    [1],
    { lineup: fullLineup, measured: 25, home, signal: neverAborted, printLine() {} },
    20,
  );
  const machine = { processors: 1, model: '', syncsPerSecond: 1 };
  expect(httpReportLines({ ...report, machine, valueBytes: 256 }).join('\n')).toMatch(
    /Consul v[\s\S]*stale reads +64( +\S+){9}[\s\S]*writes of 500 kB +8( +\S+){9}[\s\S]*Consul: elections during the measurement: 0/,
  );
  for (const results of [report.clusters[0]?.ours, report.clusters[0]?.consul])
    expect(results?.sizes.loads.map(({ work, bytes, requests }) => [work, bytes, requests])).toEqual([
      ['list', 256, 1],
      ['read', 100_000, 4],
      ['write', 32_000, 5],
      ['write', 500_000, 2],
    ]);
  expect(readdirSync(home)).toEqual([]);
});
