/** One check: what the workshop needs, whether it is available, and how to fix it. */

import { platform } from 'node:os';
import { startProgram } from '@weekend/workshop/programs';

export interface Check {
  name: string;
  ok: boolean;
  /** Whether the workshop cannot run if this check fails. */
  needed: boolean;
  /** A description of what was found. */
  is: string;
  /** The command or step that fixes the problem. */
  mend?: string;
}

export const passed = (name: string, needed: boolean, is: string): Check => ({ name, ok: true, needed, is });

export const failed = (name: string, needed: boolean, is: string, mend: string): Check => ({
  name,
  ok: false,
  needed,
  is,
  mend,
});

/** Returns the command for the current operating system. */
export function installCommand(commands: { linux: string; darwin: string; win32: string }): string {
  const system = platform();
  return system === 'darwin' || system === 'win32' ? commands[system] : commands.linux;
}

/** Returns the first line that a program prints, or undefined if it is missing, fails or takes too long. */
export function firstLine(command: string, args: readonly string[]): Promise<string | undefined> {
  return new Promise((resolve) => {
    const child = startProgram(command, args, {
      stdio: ['ignore', 'pipe', 'ignore'],
      signal: AbortSignal.timeout(5000),
    });
    let output = '';
    child.stdout?.on('data', (chunk) => {
      output += chunk;
    });
    child.on('error', () => resolve(undefined));
    child.on('close', (code) => resolve((code === 0 && output.trim().split(/\r?\n/)[0]) || undefined));
  });
}
