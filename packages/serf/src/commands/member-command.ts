/** Formats the `weekend gossip` commands that messages advise. */
import { weekendCommand } from '@weekend/system/terminal/command-line';

/** The name of the member if `--name` is missing. */
export const defaultName = 'student';

/** Returns the command for the member `name`. A name that `parseName` accepts needs no quotes. */
export function formatMemberCommand(subcommand: string, name: string): string {
  const command = `${weekendCommand()} gossip ${subcommand}`;
  return name === defaultName ? command : `${command} --name ${name}`;
}
