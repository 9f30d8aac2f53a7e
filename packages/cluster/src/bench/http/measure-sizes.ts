/**
 * Measures large values and long lists on the leader of one cluster. Each workload has a fixed number of requests, so that the disk
 * cannot fill. It runs in one piece, because a store could use a pause for its snapshots.
 */
import { randomBytes } from 'node:crypto';
import { Agent, request } from 'node:http';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import { measureCount } from '../load.ts';
import { valueBytes } from '../measure.ts';
import type { HttpCluster, HttpRate } from './http-cluster.ts';
import { peakMegabytes, processorMicros } from './process-usage.ts';

interface SizeWorkload {
  work: 'write' | 'read' | 'list';
  /** The size of each value. */
  bytes: number;
  keys: number;
  requests: number;
  inFlight: number;
}

export interface SizeResults {
  loads: (SizeWorkload & HttpRate)[];
  /** The highest resident memory of any node. */
  peakMegabytes: number;
}

/** Three nodes together store 1.75 GB of these values. More nodes get fewer writes. */
const workloads: readonly SizeWorkload[] = [
  // One list at a time, because our nodes answer equal lists with one read.
  { work: 'list', bytes: valueBytes, keys: 5_000, requests: 100, inFlight: 1 },
  { work: 'read', bytes: 100_000, keys: 20, requests: 2_000, inFlight: 8 },
  { work: 'write', bytes: 32_000, keys: 400, requests: 2_500, inFlight: 8 },
  { work: 'write', bytes: 500_000, keys: 400, requests: 1_000, inFlight: 8 },
];

export function describeSizeWorkload({ work, bytes, keys }: SizeWorkload): string {
  if (work === 'list') return t('bench-list', { keys: keys.toLocaleString('en') });
  return t(work === 'read' ? 'bench-large-read' : 'bench-large-write', { size: bytes / 1000 });
}

interface SizeOptions {
  /** Multiplies the numbers of keys and requests. */
  scale: number;
  signal: AbortSignal;
  printLine(line: string): void;
}

export async function measureSizes(cluster: HttpCluster, options: SizeOptions): Promise<SizeResults> {
  const { scale, signal, printLine } = options;
  const nodes = await cluster.nodes();
  const loads: SizeResults['loads'] = [];
  for (const { work, bytes, keys, requests, inFlight } of workloads) {
    const share = scale * (work === 'write' ? Math.min(1, 3 / nodes.length) : 1);
    const workload = { work, bytes, keys: Math.ceil(keys * share), requests: Math.ceil(requests * share), inFlight };
    printLine(t('bench-load', { store: cluster.name, work: describeSizeWorkload(workload), count: inFlight }));
    loads.push({ ...workload, ...(await measureWorkload(cluster, workload, signal)) });
  }
  return { loads, peakMegabytes: Math.max(...nodes.map(({ pid }) => peakMegabytes(pid))) };
}

async function measureWorkload(cluster: HttpCluster, workload: SizeWorkload, signal: AbortSignal): Promise<HttpRate> {
  const { work, bytes, keys, requests, inFlight } = workload;
  const nodes = await cluster.nodes();
  const agent = new Agent({ keepAlive: true });
  const send = (path: string, body?: Buffer): Promise<void> => {
    signal.throwIfAborted();
    return sendRequest(agent, `http://127.0.0.1:${nodes[0].port}/v1/kv/${work}-${bytes}/${path}`, body);
  };
  // Each value is another part of the same random bytes, so no store can compress it or skip its write.
  const pool = randomBytes(bytes + keys + requests);
  const write = (turn: number): Promise<void> => send(`${turn % keys}`, pool.subarray(turn, turn + bytes));
  const actions = { write, read: (turn: number) => send(`${turn % keys}`), list: () => send('?recurse') };
  const usedMicros = (): number => nodes.reduce((sum, { pid }) => sum + processorMicros(pid), 0);
  try {
    if (work !== 'write') await measureCount(keys, 32, write);
    const microsBefore = usedMicros();
    const rate = await measureCount(requests, inFlight, actions[work]);
    return { ...rate, microsPerRequest: (usedMicros() - microsBefore) / requests };
  } catch (error) {
    signal.throwIfAborted();
    throw new UserError(t('bench-request-failed', { store: cluster.name, reason: (error as Error).message }));
  } finally {
    agent.destroy();
  }
}

/** Reads a key, or writes `body` to it. Does not use `LoadClient`, because Consul sends large responses in chunks. */
const sendRequest = (agent: Agent, url: string, body: Buffer | undefined): Promise<void> =>
  new Promise((resolve, reject) => {
    request(url, { agent, method: body ? 'PUT' : 'GET' }, (response) => {
      if (response.statusCode !== 200) reject(new Error(`HTTP ${response.statusCode}`));
      response.on('error', reject).on('end', resolve).resume();
    })
      .on('error', reject)
      .end(body);
  });
