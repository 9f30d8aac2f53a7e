/** Formats `--help` in the user's language, with columns that are aligned for wide characters. */

import { type PlainKey, t } from '@weekend/messages/t';
import { displayWidth, wrapText } from '@weekend/system/terminal/text';
import type { Command, Option } from 'commander';
import { commandGroups, commandNames } from './command-groups.ts';

/** Configures the help of a command and of all subcommands that are added to it later. */
export function withHelp(command: Command): Command {
  return command
    .helpOption('-h, --help', t('help-of-help'))
    .helpCommand('help [command]', t('help-help'))
    .configureHelp({
      // Commander does not wrap columns that are narrower than this. Its default is 40.
      minWidthToWrap: 20,
      displayWidth: displayWidth,
      boxWrap: (text, columns) => wrapText(text, '', columns).join('\n'),
      styleTitle: heading,
      styleUsage: withTranslatedPlaceholders,
      styleSubcommandTerm: withTranslatedPlaceholders,
      optionDescription: described,
      argumentDescription: ({ description }) => description,
    });
}

/** Lists the commands of `weekend` under the headings of their groups, without arguments, so that each fits into one line. */
export function groupByNeed(program: Command): void {
  const position = (command: Command): number => commandNames.indexOf(command.name());
  (program.commands as Command[]).sort((a, b) => position(a) - position(b));
  for (const [title, names] of Object.entries<readonly string[]>(commandGroups))
    for (const command of program.commands) if (names.includes(command.name())) command.helpGroup(t(title as PlainKey));
  program.commandsGroup(t('help-for-setup')).helpCommand('help [command]', t('help-help'));
  program.configureHelp({ ...program.configureHelp(), subcommandTerm: formatNames });
}

const formatNames = (command: Command): string => [command.name(), ...command.aliases()].join('|');

/** Translated headings. The keys are the headings that Commander prints. */
const headings: Readonly<Record<string, PlainKey>> = {
  'Usage:': 'help-usage',
  'Arguments:': 'help-arguments',
  'Options:': 'help-options',
  'Commands:': 'help-commands',
};

function heading(title: string): string {
  const key = headings[title];
  return key === undefined ? title : t(key);
}

/** Translates the placeholders that Commander adds to a usage line. */
const withTranslatedPlaceholders = (usage: string): string =>
  usage.replace('[options]', t('help-some-options')).replace('[command]', t('help-some-command'));

function described({ description, defaultValue, required, optional }: Option): string {
  if (defaultValue === undefined || !(required || optional)) return description;
  const extra = t('help-default', { value: JSON.stringify(defaultValue) });
  return t('help-with-default', { text: description, extra });
}
