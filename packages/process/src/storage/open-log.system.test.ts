/** Tests that a node frees the data with which it has started, and leaves the object of its log store alone. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { LogStore, Saved } from '@weekend/log-store';
import { expect, test } from 'vitest';
import { logStore, probe, referenceLogStore, startNode, temporaryFolder, until } from '../../testing/test-nodes.ts';
import { loadLogStore } from '../deployment.ts';
import type { RunningNode } from '../node.ts';

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

const dataWith = (text: string): Saved => ({ log: [{ value: text.repeat(20_000) }], snapshot: { chunks: [text] } });

/** Starts a node that saves the result of `replace`. Waits until this save is durable. */
async function startAndSave(data: string, store: LogStore, replace: (saved: Saved) => Saved): Promise<RunningNode> {
  const node = await startNode({
    data,
    logStore: store,
    chunkedField: { field: 'snapshot', list: 'chunks', timer: 'snapshot', upcoming: () => [] },
    describe: () => ({ isSaved: true }),
    protocol: probe({
      start(_me, _peers, saved, world) {
        world.save(replace(saved));
        return {};
      },
    }),
  });
  await until(node, ({ state }) => state.isSaved === true);
  return node;
}

const variants = readdirSync(join(referenceLogStore, '../variants')).map((name) => `variants/${name}`);

test.for(['log-store.ts', ...variants])('with %s, a snapshot frees the restored log and snapshot', async (file) => {
  const [data, store] = [temporaryFolder(), await loadLogStore(join(referenceLogStore, '..', file))];
  await (await startAndSave(data, store, () => dataWith('a'))).stop();
  let copy: Saved = {};
  let restored: WeakRef<object>[] = [];
  await startAndSave(data, store, (saved) => {
    copy = structuredClone(saved);
    restored = [saved.log, saved.snapshot].map((field) => new WeakRef(field as object));
    return dataWith('b');
  });
  expect(copy).toEqual(dataWith('a'));
  collectGarbage();
  expect(restored.map((reference) => reference.deref() === undefined)).toEqual([true, true]);
});

test('the object that a log store has returned keeps its fields', async () => {
  const saved = { term: 1 };
  const store: LogStore = { open: async (disk) => ({ ...(await logStore.open(disk)), saved }) };
  await startAndSave(temporaryFolder(), store, () => ({ vote: 'n1' }));
  expect(saved).toEqual({ term: 1 });
});
