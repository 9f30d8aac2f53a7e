/**
 * Tests that only the correct shares unseal a node, and that neither its seal nor its output reveals the key or a
 * share.
 */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { split } from '@weekend/secret-sharing/field';
import { expect, onTestFinished, test } from 'vitest';
import { NodeLog } from '../node-log.ts';
import type { NodeSeal } from './parse-seal.ts';
import { createSeal, keyLength } from './seal.ts';
import { ShareCollector } from './share-collector.ts';
import { receiveClusterKey } from './unseal-server.ts';

const lines = (key: readonly number[]) => key.map(() => [...randomBytes(1)]);

/**
 * Creates a sealed key with three shares, of which two are needed. `combine`: the student's function as source code. If
 * it is missing, the built-in one is used.
 */
function createShares(combine = '') {
  const folder = mkdtempSync(join(tmpdir(), 'seal-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'secret-sharing.ts');
  writeFileSync(file, `export const secretSharing = { ${combine} };`);
  const key = [...randomBytes(keyLength)];
  const shares = split(key, lines(key), [1, 2, 3]);
  const seal: NodeSeal = { ...createSeal(key, shares, 2), file };
  const [a = '', b = '', c = ''] = shares.map((share) => Buffer.from(share).toString('base64'));
  return { seal, file, key: Buffer.from(key).toString('hex'), a, b, c };
}

test('two different shares open the seal, and every other text is refused with its reason', async () => {
  const { seal, key, a, c } = createShares();
  const shares = new ShareCollector(seal);
  const results: unknown[] = [];
  for (const text of ['abc', createShares().a, a, a, c, c]) results.push(await shares.add(text));
  expect(results).toEqual([
    { kind: 'wrong-length', characters: 3, expected: 44 },
    { kind: 'unknown-share', cluster: seal.cluster },
    { kind: 'accepted', given: 1, threshold: 2 },
    { kind: 'already-given', share: 1 },
    { kind: 'open' },
    { kind: 'open' },
  ]);
  expect(shares.clusterKey).toBe(key);
});

test.each([
  ['returns a wrong key', 'combine: ([share]) => share.slice(0, -1)'],
  ['throws', 'combine() { throw new Error("no") }'],
  ['returns nothing', 'combine() {}'],
])('after a combine that %s, the corrected file opens the seal', async (_, combine) => {
  const { seal, file, key, a, b } = createShares(combine);
  const shares = new ShareCollector(seal);
  await shares.add(a);
  expect(await shares.add(b)).toEqual({ kind: 'wrong-key' });
  writeFileSync(file, 'export const secretSharing = {};');
  expect(await shares.add(a)).toMatchObject({ kind: 'accepted', given: 1 });
  expect(await shares.add(b)).toEqual({ kind: 'open' });
  expect(shares.clusterKey).toBe(key);
});

test('the seal contains neither the key nor a share', () => {
  const { seal, key, a } = createShares();
  const text = JSON.stringify(seal);
  expect(text).not.toContain(key.slice(0, 8));
  expect(text).not.toContain(Buffer.from(a, 'base64').toString('hex').slice(0, 8));
});

test('a sealed node takes shares over HTTP, and none from a web page', async () => {
  const { seal, key, a, b } = createShares();
  const { at, opened, printed } = await startSealed(seal);
  const post = (share: string, headers: Record<string, string> = {}) =>
    fetch(`${at}/unseal`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', ...headers },
      body: JSON.stringify({ share }),
    });

  expect((await post(a, { 'Content-Type': 'text/plain' })).status).toBe(403);
  expect((await post(a, { Origin: 'http://example.com' })).status).toBe(403);
  expect((await post('a'.repeat(2_000))).status).toBe(413);
  expect(await (await post(a)).json()).toEqual({ kind: 'accepted', given: 1, threshold: 2 });
  expect(await (await fetch(`${at}/status`)).json()).toMatchObject({ id: 'n1', sealed: { given: 1, threshold: 2 } });
  expect(await (await post(b)).json()).toEqual({ kind: 'open' });
  expect(await opened).toBe(key);
  expect(printed.join('')).not.toContain(a.slice(0, 8));
  await expect(fetch(`${at}/status`)).rejects.toThrow();
});

/** Starts a sealed node on any free port. */
async function startSealed(seal: NodeSeal) {
  const printed: string[] = [];
  const { promise, resolve } = Promise.withResolvers<string>();
  const log = new NodeLog('n1', (line) => {
    printed.push(line);
    const port = /sealed http=\S+:(\d+)/.exec(line)?.[1];
    if (port) resolve(`http://127.0.0.1:${port}`);
  });
  const opened = receiveClusterKey({ id: 'n1', http: { host: '127.0.0.1', port: 0 }, seal, log });
  return { at: await promise, opened, printed };
}
