/** Starts a real cluster of Docker Compose in a copy of the repository. */
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { generate } from '@weekend/cluster/compose/generate';
import type { ClusterController } from '@weekend/workbench/server';
import { onTestFinished, vi } from 'vitest';

export const polling = { timeout: 120_000 };

/** Starts three nodes, and removes them after the test. */
export async function startCompose(folder: string, port: number, ...flags: string[]): Promise<void> {
  const subnet = `10.${port % 200}.${Math.floor(port / 200) % 200}.0/24`;
  const output = join(folder, 'docker-compose.yml');
  await generate(['3', '--use-docker', `--output=${output}`, `--base-port=${port}`, `--subnet=${subnet}`, ...flags]);
  const hasPlugin = spawnSync('docker', ['compose', 'version']).status === 0;
  const compose = (...words: string[]): unknown =>
    execFileSync(hasPlugin ? 'docker' : 'docker-compose', hasPlugin ? ['compose', ...words] : words, {
      cwd: folder,
      stdio: 'pipe',
    });
  onTestFinished(() => {
    // `down` would stop all containers at once, which can deadlock the engine.
    for (const id of ['node1', 'node2', 'node3']) compose('stop', id);
    compose('down', '--volumes');
  }, polling.timeout);
  compose('up', '-d', '--build');
}

/**
 * Loads the controller of the copy, so that it never finds a cluster of this repository.
 * Use only one copy per test file, because its stage loader would redirect the imports of the next copy.
 */
export async function openController(folder: string): Promise<ClusterController> {
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(folder);
  onTestFinished(() => cwd.mockRestore());
  return (await import(join(folder, 'packages/cli/src/workbench/cluster-controller.ts'))).clusterController();
}
