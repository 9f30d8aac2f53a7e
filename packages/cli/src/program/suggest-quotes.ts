/** Corrects a command line in which a name of several words has no quotes, such as `--name Ben Ito`. */
import { t } from '@weekend/messages/t';
import { quoteArgument, weekendCommand } from '@weekend/system/terminal/command-line';
import type { Command, CommanderError } from 'commander';
import { pathOf } from './typed-command.ts';

/** The options whose value often contains spaces, by command. */
const nameOptions: Readonly<Record<string, readonly string[]>> = {
  join: ['--name'],
  'class grade': ['--column', '--replace-grade'],
};

/** Returns the advice for a command with too many arguments, or nothing if these arguments do not follow a name. */
export function suggestQuotes(command: Command, { code }: CommanderError, args: readonly string[]): string[] {
  if (code !== 'commander.excessArguments') return [];

  const options = nameOptions[pathOf(command).join(' ')] ?? [];
  const excess = command.args.length - command.registeredArguments.length;
  const words = args.flatMap((word) => /^(--[\w-]+)=(.*)$/s.exec(word)?.slice(1) ?? word);

  for (const [i, option] of words.entries()) {
    const parts = words.slice(i + 1, i + 2 + excess);
    if (!options.includes(option) || parts.length <= excess || parts.some(isOptionOrPath)) continue;

    const corrected = words.toSpliced(i + 1, parts.length, parts.join(' ')).map(quoteArgument);
    return [t('advice-quotes'), `  ${weekendCommand()} ${corrected.join(' ')}`];
  }
  return [];
}

const isOptionOrPath = (word: string): boolean => /^-|\//.test(word);
