import { bootedState } from '@weekend/raft';
import { expect, test, vi } from 'vitest';
import type { SharedReads } from '../reads/shared-reads.ts';
import type { ApiRequest, Handler, Router } from '../router.ts';
import { backupRoute } from './backup-route.ts';

test('a backup contains no write that the leader has not saved yet', async () => {
  const state = bootedState('n1', [], {});
  let saved = 0;
  // Each reply waits until the applied writes are saved. Meanwhile, the leader applies one more.
  async function catchUp() {
    saved = state.lastApplied++;
    return state;
  }
  let get: Handler | undefined;
  const add = (_path: string, { GET }: { GET: Handler }) => {
    get = GET;
  };
  backupRoute({ add } as unknown as Router, { catchUp } as SharedReads);
  const response = await get?.({ outgoing: { once: vi.fn(), setTimeout: vi.fn() } } as unknown as ApiRequest);
  let text = '';
  for await (const part of (response as { parts: AsyncIterable<Buffer> }).parts) text += part;
  expect([JSON.parse(text).index, saved]).toEqual([1, 1]);
});
