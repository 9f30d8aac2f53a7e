/** Searches for the cards of one file in a container or in a restricted process. The caller never loads the file. */
import { spawn } from 'node:child_process';
import { basename, dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { nodeEnvironment } from '@weekend/runner/isolation/environment';
import { root } from '@weekend/system/paths';
import { defaultIsolatedLimits } from '../isolated-limits.ts';
import { type DockerContext, submissionFolder as inside, startContainer } from '../sandbox/container.ts';
import { sandboxFlags } from '../sandbox/programs.ts';
import { submissionFolder } from '../sandbox/submission-folder.ts';
import type { CardJob } from './card-program.ts';

/** Returns the error output of the program, whose last line has the cards. Ends the program when the signal fires. */
export type CardSandbox = (job: CardJob, signal: AbortSignal) => Promise<string>;

const program = 'packages/class-grader/src/interview/card-program.ts';

export const cardsInContainers =
  (context: DockerContext, image: string): CardSandbox =>
  async (job, signal) => {
    const folder = await submissionFolder(job.file, context.scratch);
    const argument = { ...job, file: `${inside}/${basename(job.file)}` };
    const limits = defaultIsolatedLimits;
    const container = await startContainer({ ...context, image, limits, folder: folder.path, program, argument });
    const close = (): void => void container.close().catch(() => {});
    signal.addEventListener('abort', close);
    try {
      return signal.aborted ? '' : (await container.ended).stderr;
    } finally {
      signal.removeEventListener('abort', close);
      await container.close().finally(folder.remove);
    }
  };

export const cardsInProcesses: CardSandbox = (job, signal) => {
  const readable = ['package.json', 'packages', 'solutions', 'node_modules'].map((name) => join(root, name));
  const permissions = ['--permission', ...[...readable, dirname(job.file)].map((path) => `--allow-fs-read=${path}`)];
  const args = [
    ...sandboxFlags(defaultIsolatedLimits.heapMb),
    ...permissions,
    join(root, program),
    JSON.stringify(job),
  ];
  const child = spawn(process.execPath, args, {
    stdio: ['ignore', 'ignore', 'pipe'],
    env: nodeEnvironment(),
    signal,
    killSignal: 'SIGKILL',
  });
  // The signal causes an error event. The output then has no cards.
  child.on('error', () => {});
  return text(child.stderr);
};
