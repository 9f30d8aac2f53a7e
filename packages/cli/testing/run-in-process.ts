/** Runs a command in the test's own process, which is much faster than starting `weekend`. */
import type { Ended } from '@weekend/workshop/testing/weekend';
import { vi } from 'vitest';
import { run } from '../src/program/program.ts';

/** Returns the output and the exit code. Run one command at a time, because they share stdout and stderr. */
export async function runInProcess(...args: string[]): Promise<Ended> {
  const { env } = process;
  // Flags such as `--json` and `--lang` change the environment.
  process.env = { ...env, npm_config_user_agent: 'npm/11' };
  const spies = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true));
  try {
    const code = await run(args);
    const [stdout = '', stderr = ''] = spies.map(({ mock }) => mock.calls.map(([text]) => text).join(''));
    return { code, stdout, stderr };
  } finally {
    for (const spy of spies) spy.mockRestore();
    process.env = env;
  }
}
