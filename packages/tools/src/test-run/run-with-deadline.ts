/** Runs the process of a step, and ends it with all its child processes if it hangs. */
import { type SpawnOptions, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';

const hasProcessGroups = process.platform !== 'win32';

/** Runs Node.js with `args`. Resolves to its exit code, to `null` after a signal, or to 'timeout' if `deadline` has ended it. */
export async function runWithDeadline(
  args: readonly string[],
  options: SpawnOptions,
  deadline: AbortSignal,
): Promise<number | null | 'timeout'> {
  const child = spawn(process.execPath, args, { ...options, detached: hasProcessGroups });
  await once(child, 'spawn');
  const kill = (): void => signalTree(child.pid as number, 'SIGKILL');
  // Ctrl-C does not reach a process group of its own.
  const interrupt = (): void => signalTree(child.pid as number, 'SIGINT');
  deadline.addEventListener('abort', kill);
  process.on('exit', interrupt);
  const [exitCode] = await once(child, 'exit');
  deadline.removeEventListener('abort', kill);
  process.off('exit', interrupt);
  return deadline.aborted ? 'timeout' : exitCode;
}

function signalTree(pid: number, signal: NodeJS.Signals): void {
  if (hasProcessGroups) process.kill(-pid, signal);
  else spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
}
