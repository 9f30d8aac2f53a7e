/**
 * Finds nodes by their command line, if their lock file or their folder was deleted.
 * This cannot happen on Windows, where these functions find nothing.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { runProgram, sendSignal } from '@weekend/system/programs';
import type { NodeState } from '../running-cluster.ts';
import { type ControlledProcess, waitFor } from './controlled-process.ts';

export type NodeProcess = Pick<ControlledProcess, 'state' | 'pause' | 'resume' | 'stop' | 'kill'>;

/** Controls a process with signals, as long as its command line contains `commandPart`. */
export function signalledProcess(pid: number, commandPart: string): NodeProcess {
  function state(): NodeState {
    const [line] = listProcesses(pid);
    if (!line?.includes(commandPart)) return 'stopped';
    return /^\s*\d+\s+T/.test(line) ? 'paused' : 'running';
  }
  async function send(signal: NodeJS.Signals, expected: NodeState): Promise<void> {
    if (state() !== 'stopped' && sendSignal(pid, signal)) await waitFor(() => state() === expected);
  }
  return {
    state,
    pause: () => send('SIGSTOP', 'paused'),
    resume: () => send('SIGCONT', 'running'),
    kill: () => send('SIGKILL', 'stopped'),
    async stop() {
      if (state() === 'running') await send('SIGTERM', 'stopped');
      await send('SIGKILL', 'stopped');
    },
  };
}

/** Returns the ids of all processes whose command line contains each of these texts. */
export const findProcesses = (commandParts: readonly string[]): number[] =>
  listProcesses()
    .filter((line) => commandParts.every((part) => line.includes(part)))
    .map((line) => Number.parseInt(line, 10));

/** Returns a line `PID STATE COMMAND` for one process or for all. */
function listProcesses(pid?: number): string[] {
  if (process.platform === 'darwin')
    return runProgram('ps', ['-ww', '-o', 'pid=,state=,command=', pid ? `-p${pid}` : '-ax'], {
      maxBuffer: 2 ** 26,
    }).stdout.split('\n');
  if (process.platform !== 'linux') return [];
  return (pid ? [pid] : readdirSync('/proc').filter(Number)).flatMap((id) => {
    try {
      // The state follows the program's name, which is in parentheses and can contain any character.
      const [state] = readFileSync(`/proc/${id}/stat`, 'utf8').replace(/^.*\) /s, '');
      return `${id} ${state} ${readFileSync(`/proc/${id}/cmdline`, 'utf8').replaceAll('\0', ' ')}`;
    } catch {
      return [];
    }
  });
}
