/**
 * Starts programs in the same way on all systems. On Windows, `npm` and `pnpm` are scripts that need a shell, and tinyexec
 * quotes their arguments for it.
 */
import {
  type ChildProcess,
  type SpawnOptions,
  type SpawnSyncOptions,
  type SpawnSyncReturns,
  spawn,
  spawnSync,
} from 'node:child_process';
import { normalizeSpawnCommand } from 'tinyexec';

export function startProgram(program: string, args: readonly string[], options: SpawnOptions = {}): ChildProcess {
  const call = normalizeSpawnCommand(program, args, { windowsHide: true, ...options });
  return spawn(call.command, call.args, call.options);
}

/** Blocks until the program has ended. `status` is 0 only if the program exists and has succeeded. */
export function runProgram(
  program: string,
  args: readonly string[],
  options: SpawnSyncOptions = {},
): SpawnSyncReturns<string> {
  const call = normalizeSpawnCommand(program, args, { windowsHide: true, ...options });
  return spawnSync(call.command, call.args, { ...call.options, encoding: 'utf8' });
}

/** Returns false if the user has no process with this id. The signal 0 only checks this. */
export function sendSignal(pid: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, signal);
  } catch {
    return false;
  }
}
