import { expect, test } from 'vitest';
import { createProgram } from './program.ts';
import { synonyms } from './synonyms.ts';
import { formatError } from './usage-error.ts';

/** Parses a command line without running its command, and returns the error. */
async function errorOf(line: string): Promise<string | undefined> {
  const args = line.split(' ');
  const program = await createProgram(args, () => {});
  for (const group of program.commands)
    for (const command of group.commands.length > 0 ? group.commands : [group]) command.action(() => {});
  return program.parseAsync(args, { from: 'user' }).then(
    () => undefined,
    (error) => formatError(error, args),
  );
}

test.for(Object.entries(synonyms))(
  '`%s` is a valid command, and is suggested for its synonyms',
  async ([command, words]) => {
    expect(await errorOf(command)).toBeUndefined();
    for (const word of words) expect(await errorOf(word), word).toContain(`weekend ${command}"?`);
  },
);

test('a typing mistake gets the similar word', async () => {
  expect(await errorOf('wacth')).toContain('did you mean watch?');
});

test('the suggested comparison names a stage, because `diff` needs one without a submission', async () => {
  expect(await errorOf('solution')).toContain('diff STAGE --against reference');
});
