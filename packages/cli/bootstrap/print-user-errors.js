// Prints an uncaught `UserError` without its stack. A mistake in a stage's definition throws one while the modules load,
// before a command can catch it. The npm scripts load this file with `--import`.
import { createRequire } from 'node:module';
import { isMainThread } from 'node:worker_threads';
import { fail } from './fail.js';

export const notInstalled = [
  'Cannot start: the packages are missing or outdated. Run `npm start` in the repository.',
  '起動できません：パッケージがないか、古くなっています。リポジトリで `npm start` を実行してください。',
];

/** Loads its module only after an error, so that no command starts more slowly. */
const isSetUp = () => createRequire(import.meta.url)('./stamp.js').isSetUp();

process.on('uncaughtExceptionMonitor', (error) => {
  if (!isMainThread) return;
  if (error?.code === 'ERR_MODULE_NOT_FOUND' && !isSetUp()) fail(...notInstalled);
  if (error?.name === 'UserError') fail(error.message, error.message);
  if (error?.name === 'CommandRefused') fail(`Cannot continue: ${error.message}`, `続行できません：${error.message}`);
});
