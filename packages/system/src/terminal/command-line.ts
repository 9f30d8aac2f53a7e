/** Formats commands so that the user can run them as printed. */
import { displayPath, isSameFile, root } from '../paths.ts';

/** Returns the way in which `weekend` was started: the kit's own script, pnpm or npx. */
export function weekendCommand(): string {
  if (process.env.WEEKEND_COMMAND) return process.env.WEEKEND_COMMAND;
  // Only npm sets this variable. After `npx pnpm`, the user's shell may have no `pnpm`.
  const isInsideNpm = process.env.npm_config_local_prefix !== undefined;
  return process.env.npm_config_user_agent?.startsWith('pnpm/') && !isInsideNpm ? 'pnpm weekend' : 'npx weekend';
}

/** Returns the name of curl. In Windows PowerShell, `curl` is another command. */
export const curlCommand = (platform: NodeJS.Platform = process.platform): string =>
  platform === 'win32' ? 'curl.exe' : 'curl';

/** Returns the path as the user can type it: relative if the current folder is the root of the repository. */
export function formatPath(file: string): string {
  return quoteArgument(isSameFile(process.cwd(), root) ? displayPath(file) : file);
}

/** Quotes an argument for a shell. PowerShell reads `a,b` as a list, and `@a` as a variable. */
export function quoteArgument(argument: string): string {
  const plain = process.platform === 'win32' ? /^[\w+=:./-]+$/ : /^[\w@%+=:,./-]+$/;
  if (plain.test(argument)) return argument;
  return process.platform === 'win32' ? `"${argument}"` : `'${argument.replaceAll("'", "'\\''")}'`;
}
