/** The entry point of `weekend`. */
import { bypassProxy } from '@weekend/process/bypass-proxy';
import { startEarly } from '@weekend/runner/isolation/start';

const [command = '', stage] = process.argv.slice(2);
const stopUnusedChild = ['grade', 'test', 'watch'].includes(command) && stage ? startEarly(stage) : undefined;
bypassProxy();
const { run } = await import('./program/program.ts');

// `weekend status | head` closes the pipe early. This is not an error.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});

process.exitCode = await run(process.argv.slice(2));
stopUnusedChild?.();
