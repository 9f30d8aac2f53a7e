import type { Command } from 'commander';
import { afterEach, expect, test, vi } from 'vitest';
import { createProgram } from './program.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

/** Parses a command line, with an action that does nothing. Returns the text on stderr. */
async function warningsOf(line: string): Promise<string> {
  const args = line.split(' ');
  const program = await createProgram(args, () => {});
  const find = (parent: Command, name?: string) => parent.commands.find((each) => each.name() === name) ?? parent;
  const action = vi.fn();
  find(find(program, args[0]), args[1]).action(action);
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true).mockClear();
  await program.parseAsync(args, { from: 'user' });
  expect(action).toHaveBeenCalledOnce();
  return write.mock.calls.join('');
}

test.each([
  ['cluster up', '--shares=5', 'without', '--sealed'],
  ['cluster up', '--threshold=3', 'without', '--sealed'],
  ['replay election', '--inspect-port=0', 'without', '--inspect'],
  ['replay election', '--steps', 'with', '--json'],
  ['cluster status', '--follow', 'with', '--json'],
  ['grade', '--json', 'with', '--format=gradescope'],
  ['grade', '--all-failures', 'with', '--json'],
  ['grade', '--all-failures', 'with', '--format=classroom'],
  ['grade', '--report', 'with', '--json'],
  ['grade', '--course=course.yaml', 'with', '--milestone=majority'],
  ['quiz election', '--answers', 'with', '--json'],
  ['diff election', '--patch', 'with', '--json'],
  ['update', 'PACKAGE', 'with', '--undo'],
  ['bench cluster', '--fail-overs=20', 'with', '--http'],
  ['bench cluster', '--no-etcd', 'with', '--http'],
  ['class grade DIR', '--replace-grade=ada', 'with', '--replace-grades'],
])('%s: %s has no effect %s %s', async (command, flag, cause, other) => {
  const warning = `Warning: ${flag.split('=')[0]} has no effect ${cause} ${other.split('=')[0]}.\n`;
  expect(await warningsOf(`${command} ${flag} ${other}`)).toBe(cause === 'with' ? warning : '');
  expect(await warningsOf(`${command} ${flag}`)).toBe(cause === 'with' ? '' : warning);
  // A default value is not a typed flag.
  expect(await warningsOf(`${command} ${other}`)).toBe('');
});

test('the warning has the language of the user', async () => {
  vi.stubEnv('WEEKEND_LANG', 'ja');
  expect(await warningsOf('cluster up --shares=5')).toBe(
    '警告：--shares は、--sealed を指定しないと効果がありません。\n',
  );
});
