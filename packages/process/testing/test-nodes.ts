/** Shared by the tests of this package: starts nodes, stops them after the test, and waits for events. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Protocol } from '@weekend/protocol';
import { onTestFinished } from 'vitest';
import { loadLogStore } from '../src/deployment.ts';
import { type NodeOptions, type RunningNode, runNode, type Status } from '../src/index.ts';

export const anyPort = { host: '127.0.0.1', port: 0 };

export const clusterKey = 'a key that only the tests know';

/** The log store that a cluster uses by default. This package does not import it, so it is loaded from its file. */
export const referenceLogStore = fileURLToPath(
  new URL('../../../solutions/06-log-store/log-store.ts', import.meta.url),
);
export const logStore = await loadLogStore(referenceLogStore);

/** A protocol type with which a test can send and save anything. */
export interface Probe {
  State: Record<string, unknown>;
  Message: { kind: string; [field: string]: unknown };
  Timer: string;
  Durable: Record<string, unknown>;
}

/** Creates a protocol that does nothing except what `handlers` do. */
export const probe = (handlers: Partial<Protocol<Probe>> = {}): Protocol<Probe> => ({
  start: () => ({}),
  onMessage: () => undefined,
  onTimer: () => undefined,
  ...handlers,
});

/** Creates a folder that is deleted after the test. */
export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'weekend-process-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Starts a node and stops it after the test. Options that are left out get default values. */
export async function startNode(options: Partial<NodeOptions<Probe>>): Promise<RunningNode> {
  const data = options.data ?? temporaryFolder();
  const defaultOptions = { protocol: probe(), id: 'n1', peers: {}, listen: anyPort, clusterKey, logStore };
  const node = await runNode({ ...defaultOptions, ...options, data });
  onTestFinished(() => node.stop());
  return node;
}

/** Starts two nodes that are connected to each other. Their ports are known only after both have started. */
export async function startTwoNodes(
  first: Partial<NodeOptions<Probe>> = {},
  second: Partial<NodeOptions<Probe>> = {},
): Promise<[RunningNode, RunningNode]> {
  const n1 = { ...anyPort };
  const n2 = { ...anyPort };
  const one = await startNode({ id: 'n1', peers: { n2 }, ...first });
  n1.port = one.listen.port;
  const two = await startNode({ id: 'n2', peers: { n1 }, ...second });
  n2.port = two.listen.port;
  return [one, two];
}

/** Waits until the status of the node fulfils `condition`. */
export function until(node: RunningNode, condition: (status: Status) => boolean): Promise<void> {
  return new Promise((resolve) => {
    const unwatch = node.watch(look);
    function look(): void {
      if (!condition(node.status())) return;
      unwatch();
      resolve();
    }
    look();
  });
}
