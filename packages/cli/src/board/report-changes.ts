/** Sends a report after a command that has changed the student's progress, for example by finishing an ending. */
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';
import type { Command } from 'commander';

/** `grade`, `watch` and the workbench send their reports while they run. */
const commands: readonly string[] = ['status', 'catch-up', 'reset', 'undo', 'try', 'cluster', 'gossip'];

const inHome = (name: string): string => join(root, '.weekend', `${name}.json`);

const readChangeTimes = (): string =>
  ['progress', 'history', 'endings'].map((name) => existsSync(inHome(name)) && statSync(inHome(name)).mtimeMs).join();

export function reportChanges(program: Command): void {
  if (!existsSync(inHome('membership'))) return;
  const before = readChangeTimes();
  program.hook('postAction', async () => {
    if (!commands.includes(program.args[0] ?? '') || readChangeTimes() === before) return;
    // These modules take long to load, and most commands change nothing.
    const { nextStepReader } = await import('@weekend/workshop/workspace/stage-progress');
    const { reportProgress } = await import('./report-progress.ts');
    const warning = await reportProgress((await nextStepReader())());
    if (warning) process.stderr.write(`${warning}\n`);
  });
}
