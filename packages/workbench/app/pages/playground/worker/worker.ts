/** Runs the students' code in a worker, where an endless loop can be ended. */
import '../../raft-packages.ts';
import type { FromWorker, ToWorker } from './messages.ts';
import { SimulationControls } from './simulation-controls.ts';

const report = (message: FromWorker): void => postMessage(message);

const desk = new SimulationControls({
  load: async (url) => import(/* @vite-ignore */ url),
  about: (index, what, loading) => report({ kind: 'about', index, what, ...(loading !== undefined && { loading }) }),
});

/** Runs commands one after another in the order of arrival. */
let queue: Promise<void> = Promise.resolve();

addEventListener('message', ({ data }: MessageEvent<ToWorker>) => {
  queue = queue.then(() => obey(data));
});

async function obey({ id, command }: ToWorker): Promise<void> {
  const answer = await desk
    .obey(command)
    .catch((error: unknown) => ({ kind: 'internal-error' as const, message: textOf(error) }));
  report({ kind: 'answer', to: id, answer });
}

const textOf = (error: unknown): string => (error instanceof Error ? (error.stack ?? error.message) : String(error));

const isAlive = () => report({ kind: 'alive' });
isAlive();
setInterval(isAlive, 400);
