/** Parses a command line without running its command. */
import { createProgram } from '../src/program/program.ts';
import { formatError } from '../src/program/usage-error.ts';

/** Returns the usage error, or the version if the line asks for it. Returns undefined if the command would run. */
export async function parseOnly(line: string): Promise<string | undefined> {
  const args = line.split(' ');
  const program = (await createProgram(args, () => {})).configureOutput({ writeOut: () => {} });
  for (const group of program.commands)
    for (const command of group.commands.length > 0 ? group.commands : [group]) command.action(() => {});
  return program.parseAsync(args, { from: 'user' }).then(
    () => undefined,
    (error) => (error.code === 'commander.version' ? error.message : formatError(error, args, program)),
  );
}
