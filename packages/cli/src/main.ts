/** The entry point of `weekend`. */
import { bypassProxy } from '@weekend/process/bypass-proxy';
import { startEarly } from '@weekend/runner/isolation/start';
import { exitOnMachineError } from '@weekend/system/machine-error';

const [command = '', stage] = process.argv.slice(2);
const stopUnusedChild = ['grade', 'test', 'watch'].includes(command) && stage ? startEarly(stage) : undefined;
bypassProxy();
const { run } = await import('./program/program.ts');

process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  // `weekend status | head` closes the pipe early. This is not an error.
  if (error.code === 'EPIPE') return;
  exitOnMachineError(error, `weekend ${command}`.trim());
});

process.exitCode = await run(process.argv.slice(2));
stopUnusedChild?.();
