// Prints an uncaught `UserError` without its stack. A mistake in a stage's definition throws one while the modules load,
// before a command can catch it. So each command that a teacher uses imports this file first.
import { isMainThread } from 'node:worker_threads';
import { fail } from './fail.js';

process.on('uncaughtExceptionMonitor', (error) => {
  if (!isMainThread) return;
  if (error?.name === 'UserError') fail(error.message, error.message);
  if (error?.name === 'CommandRefused') fail(`Cannot continue: ${error.message}`, `続行できません：${error.message}`);
});
