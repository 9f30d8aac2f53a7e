/** Lists the commands, so that a table of tests can show that it leaves none out. */
import { formatCommands } from '../src/manual/commands-page.ts';

/** Returns names such as `weekend cluster up`, but no group such as `weekend cluster`. */
export async function listCommandNames(): Promise<string[]> {
  const headings = (await formatCommands()).match(/(?<=^#+ )weekend( [a-z][a-z-]*)+/gm) ?? [];
  return headings.filter((name) => !headings.some((other) => other.startsWith(`${name} `)));
}
