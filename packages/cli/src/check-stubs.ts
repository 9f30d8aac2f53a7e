/** Keeps outdated stubs and checkpoints out of a starter, a kit or a site. */
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import { root } from '@weekend/system/paths';
import { runProgram } from '@weekend/system/programs';

/** Throws unless they match the solutions. Students get the original stubs, so an edited exercise does not count. */
export function checkStubs(): void {
  // Only the repository has the generator, so it runs as a program.
  const generator = join(root, 'packages/tools/src/stubs/main.ts');
  const { status, stdout, stderr } = runProgram(process.execPath, [generator, '--check', '--skip-exercises']);
  if (status !== 0) throw new UserError(t('stubs-outdated', { details: `${stdout}${stderr}`.trim() }));
}
