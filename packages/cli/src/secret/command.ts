/** Defines the commands of `weekend secret`. */
import { t } from '@weekend/messages/t';
import type { ExitCode } from '@weekend/system/exit-codes';
import type { Command } from 'commander';
import { combineShareFiles } from './combine.ts';
import { splitSecretFile } from './split.ts';

/** Registers the commands. `end` receives the exit code. */
export function registerSecret(program: Command, end: (code: ExitCode) => void): void {
  const secret = program.command('secret').description(t('help-secret'));

  secret
    .command('split')
    .description(t('help-secret-split'))
    // `splitSecretFile` refuses several arguments. Commander must not do this, because its error message would repeat a
    // secret that contains spaces.
    .argument('[file...]', t('arg-secret-file'))
    .option('--shares <n>', t('opt-shares'), '5')
    .option('--threshold <n>', t('opt-threshold'), '3')
    .option('--out <folder>', t('opt-share-folder'), 'shares')
    .option('--lineup <lineup>', t('opt-lineup'))
    .option('--trust', t('opt-trust'))
    .action(async (files, options) => end(await splitSecretFile(files, options)));

  secret
    .command('combine')
    .description(t('help-secret-combine'))
    .argument('[file...]', t('arg-share-files'))
    .option('--lineup <lineup>', t('opt-lineup'))
    .option('--trust', t('opt-trust'))
    .action(async (files, options) => end(await combineShareFiles(files, options)));
}
