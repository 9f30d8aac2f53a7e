/** Declares which flags of a command have no effect with, or without, another flag. */
import { warnOfIgnoredFlags } from '@weekend/cluster/flag-warnings';
import type { FlagRules } from '@weekend/process/ignored-flags';
import type { Command } from 'commander';

/** Returns a `preAction` hook that prints the warnings. A rule names an argument in capitals, as the manual does. */
export const flagRules =
  (rules: FlagRules) =>
  (command: Command): void => {
    const flags = command.options.filter((option) => command.getOptionValueSource(option.attributeName()) === 'cli');
    const args = command.registeredArguments.slice(0, command.args.length);
    warnOfIgnoredFlags(rules, [
      ...flags.flatMap(({ long }) => long ?? []),
      ...args.map((arg) => arg.name().toUpperCase()),
    ]);
  };
