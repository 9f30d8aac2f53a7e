/** Starts the sandboxes of `compromised-sandbox.ts`. */
import { spawn } from 'node:child_process';
import { dirname } from 'node:path';
import type { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { usageOf } from '@weekend/runner/isolation/limits/usage';
import { startJudge } from '../src/sandbox/judge.ts';
import type { SandboxExit, SandboxProvider } from '../src/sandbox/sandbox.ts';

const program = fileURLToPath(new URL('./compromised-sandbox-main.ts', import.meta.url));

/** Starts a real judge, and a program that sends arbitrary messages in place of the sandbox. */
export const compromisedSandbox = (attackName: string): SandboxProvider => ({
  async open(job) {
    const handlers = JSON.stringify(job.stage.handlers);
    const child = spawn(process.execPath, ['--no-warnings', program, attackName, handlers], {
      stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    });
    const exit = new Promise<SandboxExit>((resolve) => {
      child.once('close', (code, signal) => resolve({ code, signal, outOfMemory: false, printed: '', stderr: '' }));
    });
    const line = child.stdio[3] as Readable;
    const judge = startJudge(job, dirname(job.file), { questions: 0, answers: 0 }, line);
    line.destroy();
    return {
      ...judge,
      ended: exit,
      usage: () => usageOf(child.pid as number),
      async close() {
        child.kill('SIGKILL');
        await exit;
      },
    };
  },
});
