/** Formats `--help` in the user's language, with columns that are aligned for wide characters. */

import { type PlainKey, t } from '@weekend/messages/t';
import { displayWidth, wrapText } from '@weekend/workshop/terminal/text';
import type { Command, Option } from 'commander';

/** Configures the help of a command and of all subcommands that are added to it later. */
export function withHelp(command: Command): Command {
  return command
    .helpOption('-h, --help', t('help-of-help'))
    .helpCommand('help [command]', t('help-of-help'))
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
