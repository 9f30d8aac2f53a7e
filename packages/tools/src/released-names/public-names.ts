/** Lists the names that other programs can depend on: exports, commands, flags, JSON keys, routes, and the ids of milestones and mistakes. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { Names } from './released-names.ts';

/**
 * `root` is an installed copy of the repository, of any release. This function changes its files.
 * It uses a new thread, because the copy registers a loader. That loader would send all later imports of this thread to the copy.
 */
export async function publicNames(root: string, { withSlow = false }: { withSlow?: boolean } = {}): Promise<Names> {
  const worker = new Worker(new URL('./names-worker.ts', import.meta.url), {
    workerData: { root, withSlow },
    execArgv: [],
  });
  const [names] = await once(worker, 'message');
  await worker.terminate();
  return names;
}
