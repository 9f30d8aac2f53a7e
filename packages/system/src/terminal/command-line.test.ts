/** Tests that a printed command works in the user's shell. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { weekendCommand } from './command-line.ts';

test.for([
  ['pnpm', 'pnpm weekend', undefined],
  ['npx pnpm', 'npx weekend', 'raft-weekend'],
])('after %s, the command is %s', ([, expected, prefix]) => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('npm_config_user_agent', 'pnpm/12 npm/?');
  vi.stubEnv('npm_config_local_prefix', prefix);
  expect(weekendCommand()).toBe(expected);
});
