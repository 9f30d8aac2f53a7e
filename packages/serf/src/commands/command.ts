/** Defines the commands of `weekend gossip`. */
import { t } from '@weekend/messages/t';
import type { ExitCode } from '@weekend/system/exit-codes';
import { parsePositiveNumber } from '@weekend/system/terminal/parse-number';
import type { Command } from 'commander';
import { defaultName } from './member-command.ts';
import { scenarios } from './scenarios.ts';

/** Registers the commands. `end` receives the exit code. */
export function registerGossip(program: Command, end: (code: ExitCode) => void): void {
  const gossip = program.command('gossip').description(t('help-gossip'));

  withName(gossip.command('join'))
    .description(t('help-gossip-join'))
    .argument('[address]', t('arg-gossip-seed'))
    .option('--listen <address>', t('opt-gossip-listen'), '127.0.0.1:7947')
    .option('--key-file <file>', t('opt-gossip-key-file'))
    .option('--lineup <lineup>', t('opt-lineup-mine'))
    .option('--trust', t('opt-trust'))
    .action(async (address, options) => end(await (await import('./join.ts')).join(address, options)));

  withName(gossip.command('members'))
    .description(t('help-gossip-members'))
    .option('--json', t('opt-json'))
    .action(async (options) => end(await (await import('./requests.ts')).members(options)));

  withName(gossip.command('event'))
    .description(t('help-gossip-event'))
    .argument('<event>', t('arg-gossip-event'))
    .argument('[payload]', t('arg-gossip-payload'))
    .action(async (name, payload, options) => end(await (await import('./requests.ts')).event(name, payload, options)));

  withName(gossip.command('rtt'))
    .description(t('help-gossip-rtt'))
    .argument('<member>', t('arg-gossip-member'))
    .argument('[other]', t('arg-gossip-other-member'))
    .option('--json', t('opt-json'))
    .action(async (member, other, options) => end(await (await import('./requests.ts')).rtt(member, other, options)));

  withName(gossip.command('leave'))
    .description(t('help-gossip-leave'))
    .action(async (options) => end(await (await import('./requests.ts')).leave(options)));

  gossip
    .command('scenario')
    .description(t('help-gossip-scenario', { names: scenarios.map(({ name }) => name).join(', ') }))
    .argument(
      '<name>',
      scenarios
        .map(({ name, summary }) => t('help-one-scenario', { name, summary: t(summary) }))
        .join(t('help-between-scenarios')),
    )
    .option('--lineup <lineup>', t('opt-lineup-mine'))
    .option('--trust', t('opt-trust'))
    .option('--name <name>', t('opt-gossip-name'))
    .option('--base-port <n>', t('opt-base-port'), parsePositiveNumber, 7950)
    .action(async (name, options) => end(await (await import('./scenario.ts')).scenario(name, options)));
}

const withName = (command: Command): Command => command.option('--name <name>', t('opt-gossip-name'), defaultName);
