/** Tests that the error messages of the command line name the right cause. */
import { CommandRefused, UserError } from '@weekend/system/errors';
import { Command } from 'commander';
import { expect, test } from 'vitest';
import { formatError } from './usage-error.ts';

test.each(['ENOSPC', 'EROFS', 'EACCES'])(
  '%s is reported as a problem of the computer, without a stack trace',
  async (code) => {
    const output = await formatError(Object.assign(new Error(`${code}: it would not let us, write`), { code }), [
      'grade',
    ]);
    expect(output).toContain('this machine, not your code');
    expect(output).toContain('weekend doctor');
    expect(output).not.toMatch(/internal error|\n/);
  },
);

test('a bug of the workshop is reported with its stack trace', async () => {
  expect(await formatError(new TypeError('x is undefined'), ['grade'])).toMatch(/an internal error occurred.*\n +at /);
});

test('an error of the machine names `doctor`, unless `doctor` has failed', async () => {
  const error = Object.assign(new Error('no space left'), { code: 'ENOSPC' });
  expect(await formatError(error, ['status'])).toContain('doctor" shows how to fix it');
  expect(await formatError(error, ['doctor'])).toMatch(/^Cannot .*: no space left/);
  expect(await formatError(error, ['doctor'])).not.toContain('shows how');
});

test('a refusal names the command without its arguments, and a complete sentence gets no lead', async () => {
  const program = new Command();
  program.command('cluster').command('unseal');
  const format = (error: Error) => formatError(error, ['cluster', 'unseal', 'my-share'], program);
  expect(await format(new CommandRefused('no node is running.', 'Add --flag.'))).toBe(
    'Cannot run "weekend cluster unseal": no node is running. Add --flag.',
  );
  expect(await format(new UserError('Cannot read it.'))).toBe('Cannot read it.');
});
