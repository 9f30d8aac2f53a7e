/** Finds the command that the user has typed, so that an error can show how to use it. */
import { weekendCommand } from '@weekend/system/terminal/command-line';
import type { Command } from 'commander';

/** Returns the innermost command that the arguments begin with, or `parent` itself. */
export function findTypedCommand(parent: Command, [word = '', ...rest]: readonly string[]): Command {
  const command = parent.commands.find((each) => [each.name(), ...each.aliases()].includes(word));
  return command ? findTypedCommand(command, rest) : parent;
}

/** Returns the words after `weekend` that name a command, such as `cluster` and `up`. */
export const pathOf = (command: Command): string[] =>
  command.parent ? [...pathOf(command.parent), command.name()] : [];

/** Returns the command line with its arguments and required options. For a group, it lists the subcommands. */
export function formatUsage(command: Command): string {
  const isGroup = command.parent !== null && command.commands.length > 0;
  const syntax = isGroup
    ? command.commands.map((each) => each.name()).join('|')
    : command.createHelp().styleUsage(command.usage());
  const required = command.options.filter(({ mandatory }) => mandatory).map(({ flags }) => flags);
  return [weekendCommand(), ...pathOf(command), syntax, ...required].join(' ');
}
