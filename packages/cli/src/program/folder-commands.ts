/** Defines `join`, `leave`, `unlock` and `update` for students, and `kit` for mentors. */

import { t } from '@weekend/messages/t';
import { hasSealedFiles } from '@weekend/sealed/file';
import { UserError } from '@weekend/system/errors';
import type { ExitCode } from '@weekend/system/exit-codes';
import type { Command } from 'commander';
import type { KitOptions } from '../kit/command.ts';
import { flagRules } from './flag-rules.ts';
import { stageArgument } from './stage-argument.ts';

export function registerFolderCommands(program: Command, end: (code: ExitCode) => void): void {
  program
    .command('join')
    .description(t('help-join'))
    .argument('<invitation>', t('arg-invitation'))
    .requiredOption('--name <name>', t('opt-name'))
    .action(async (invitation: string, options: { name: string }) =>
      end(await (await import('@weekend/progress-board/commands/join')).joinBoard(invitation, options)),
    );

  program
    .command('leave')
    .description(t('help-leave'))
    .action(async () => end((await import('@weekend/progress-board/commands/join')).leaveBoard()));

  program
    .command('unlock')
    .description(t('help-unlock'))
    .addArgument(stageArgument('<stage>'))
    .argument('[key]', t('arg-key'))
    .option('-y, --yes', t('opt-unlock-yes'))
    .action(async (stage: string, key: string | undefined, { yes = false }: { yes?: boolean }) =>
      end(await (await import('../unlock/command.ts')).unlock(stage, key, yes)),
    );

  program
    .command('update')
    .description(t('help-update'))
    .argument('[package]', t('arg-package'))
    .option('--undo', t('opt-update-undo'))
    .hook('preAction', flagRules({ PACKAGE: { notWith: ['--undo'] } }))
    .action(async (source: string | undefined, options: { undo?: boolean }) =>
      end((await import('../update/command.ts')).update(source, options)),
    );

  program
    .command('kit')
    .description(t('help-kit'))
    .argument('<dir>', t('arg-new-folder'))
    .option('--platforms <list>', t('opt-platforms'))
    .option('--json', t('opt-json'))
    .action(async (folder: string, options: KitOptions) => {
      // A student's folder does not contain the program that creates kits.
      if (hasSealedFiles) throw new UserError(t('kit-is-one'));
      end(await (await import('../kit/command.ts')).kit(folder, options));
    });
}
