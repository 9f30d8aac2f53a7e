// Prints an uncaught `UserError` without its stack. A mistake in a stage's definition throws one while the modules load,
// before a command can catch it. The npm scripts load this file with `--import`.
import { existsSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { fail } from './fail.js';
import { modules } from './places.js';

export const notInstalled = [
  'Cannot start: the packages are not installed (no node_modules). Run `npm start` once in the repository.',
  '起動できません：パッケージがインストールされていません（node_modules がありません）。リポジトリで一度 `npm start` を実行してください。',
];

process.on('uncaughtExceptionMonitor', (error) => {
  if (!isMainThread) return;
  if (error?.code === 'ERR_MODULE_NOT_FOUND' && !existsSync(modules)) fail(...notInstalled);
  if (error?.name === 'UserError') fail(error.message, error.message);
  if (error?.name === 'CommandRefused') fail(`Cannot continue: ${error.message}`, `続行できません：${error.message}`);
});
