/** Defines `watch`, `hint`, `try`, `diff`, `reset`, `catch-up` and `undo`. */

import { t } from '@weekend/messages/t';
import type { ExitCode } from '@weekend/system/exit-codes';
import type { Command } from 'commander';
import type { CatchUpOptions } from '../catch-up/command.ts';
import type { DiffOptions } from '../diff/command.ts';
import type { HintOptions } from '../hint/command.ts';
import type { UndoOptions } from '../undo/command.ts';
import type { WatchOptions } from '../watch/command.ts';
import { flagRules } from './flag-rules.ts';
import { stageArgument } from './stage-argument.ts';

/** Registers the commands. `end` receives the exit code. Each command is loaded when it is used. */
export function registerEditingCommands(program: Command, end: (code: ExitCode) => void): void {
  program
    .command('watch')
    .description(t('help-watch'))
    .addArgument(stageArgument('[stage]', t('arg-stage-in-work')))
    .option('--submission <file>', t('opt-submission'))
    .action(async (stage: string | undefined, options: WatchOptions) =>
      end(await (await import('../watch/command.ts')).watch(stage, options)),
    );

  program
    .command('hint')
    .description(t('help-hint'))
    .addArgument(stageArgument('[stage]', t('arg-stage-in-work')))
    .argument('[milestone]', t('arg-milestone'))
    .option('--all', t('opt-all-hints'))
    .option('--json', t('opt-json'))
    .action(async (stage: string | undefined, milestone: string | undefined, options: HintOptions) =>
      end(await (await import('../hint/command.ts')).hint(stage, milestone, options)),
    );

  program
    .command('try')
    .description(t('help-try'))
    .addArgument(stageArgument('<stage>', t('arg-experiment')))
    .option('--submission <file>', t('opt-submission'))
    .action(async (stage: string, options: { submission?: string }) =>
      end(await (await import('../try/command.ts')).tryStage(stage, options)),
    );

  program
    .command('diff')
    .description(t('help-diff'))
    .addArgument(stageArgument('[stage]'))
    .option('--against <side>', t('opt-against'))
    .option('--submission <file>', t('opt-diff-submission'))
    .option('--all', t('opt-diff-all'))
    .option('--patch', t('opt-diff-patch'))
    .option('--json', t('opt-json'))
    .hook('preAction', flagRules({ '--patch': { notWith: ['--json'] }, '--all': { notWith: ['--patch', '--json'] } }))
    .action(async (stage: string | undefined, options: Partial<DiffOptions>) =>
      end(await (await import('../diff/command.ts')).diffCommand(stage, options)),
    );

  program
    .command('reset')
    .description(t('help-reset'))
    .addArgument(stageArgument('<stage>'))
    .option('--json', t('opt-json'))
    .action(async (stage: string, options: { json?: boolean }) =>
      end((await import('../reset/command.ts')).reset(stage, options)),
    );

  program
    .command('catch-up')
    .description(t('help-catch-up'))
    .addArgument(stageArgument('<stage...>'))
    .option('--mine', t('opt-mine'))
    .option('--json', t('opt-json'))
    .action(async (stages: string[], options: CatchUpOptions) =>
      end(await (await import('../catch-up/command.ts')).catchUpInCourse(stages, options)),
    );

  program
    .command('undo')
    .description(t('help-undo'))
    .option('--list', t('opt-undo-list'))
    .option('--json', t('opt-json'))
    .action(async (options: UndoOptions) => end((await import('../undo/command.ts')).undo(options)));
}
