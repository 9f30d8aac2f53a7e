/** One check: what the workshop needs, whether it is available, and how to fix it. */

import { platform } from 'node:os';
import { basename } from 'node:path';
import { t } from '@weekend/messages/t';
import { startProgram } from '@weekend/system/programs';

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

const replySeconds = 5;

class NoReply extends Error {}

/** Returns the result of a check, or a warning if one of its programs is installed but did not reply in time. */
export const orNoReply = (name: string, check: Promise<Check | Check[]>): Promise<Check | Check[]> =>
  check.catch((error: unknown) => {
    if (!(error instanceof NoReply)) throw error;
    return failed(name, false, error.message, t('doctor-mend-no-reply'));
  });

/** Returns the first line that a program prints, or undefined if it is missing or fails. Rejects if it takes too long. */
export function firstLine(command: string, args: readonly string[]): Promise<string | undefined> {
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(replySeconds * 1000);
    const child = startProgram(command, args, { stdio: ['ignore', 'pipe', 'ignore'], signal });
    let output = '';
    child.stdout?.on('data', (chunk) => {
      output += chunk;
    });
    const noReply = t('doctor-no-reply', { program: basename(command), seconds: replySeconds });
    child.on('error', () => (signal.aborted ? reject(new NoReply(noReply)) : resolve(undefined)));
    child.on('close', (code) => resolve((code === 0 && output.trim().split(/\r?\n/)[0]) || undefined));
  });
}
