/** Loads the provided code with one mistake, and runs seeds until one fails. Posts its seed and problem, or nothing. */
import { registerHooks } from 'node:module';
import { parentPort, workerData } from 'node:worker_threads';
import type { PlantedMistake } from './planted-mistakes.ts';

const { file, from, to, seeds }: PlantedMistake & { seeds: number } = workerData;

registerHooks({
  load(url, context, next) {
    const loaded = next(url, context);
    if (!url.endsWith(`/${file}`)) return loaded;
    const source = Buffer.from(loaded.source as Uint8Array).toString();
    if (!source.includes(from)) throw new Error(`Cannot plant the mistake: ${file} does not contain "${from}"`);
    return { ...loaded, source: source.replace(from, () => to) };
  },
});

// A node logs the errors of its routes.
console.error = () => {};

const { loadSoftware } = await import('../../src/simulation/load-software.ts');
const { planOf } = await import('../../src/simulation/plan.ts');
const { referenceLineup } = await import('../../src/simulation/reference-lineup.ts');
const { runPlan } = await import('../../src/simulation/run-plan.ts');

async function findFailure(): Promise<string | undefined> {
  const software = await loadSoftware(referenceLineup);
  for (let seed = 1; seed <= seeds; seed++) {
    const { problem, excess } = await runPlan(planOf(seed), software);
    if (problem ?? excess) return `seed ${seed}: ${(problem ?? excess)?.kind}`;
  }
  return undefined;
}

parentPort?.postMessage(await findFailure());
