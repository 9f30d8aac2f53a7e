/** The error for a node that cannot start because of its configuration or environment. The message includes the fix. */
export class StartError extends Error {
  override name = 'StartError';
}

/** Describes a system error such as `EADDRINUSE` in words. */
export function describeSystemError(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  switch (code) {
    case 'EADDRINUSE':
      return 'another program already uses this port. Stop it or choose another port';
    case 'EADDRNOTAVAIL':
      return 'this machine does not have this address. Choose one that it has';
    case 'EACCES':
      return 'this user does not have the permission. Choose a port from 1024 on, or a folder of your own';
    case 'ENOTFOUND':
      return 'no host has this name. Correct it';
    default:
      return message;
  }
}

/** Follows the error of a damaged data folder, or of a log store that cannot open. */
export const lostDataAdvice =
  'If its data is lost, use "npx weekend cluster replace", or restore a backup if this is the only node. See docs/OPERATIONS.md.';

/** Removes `lostDataAdvice`, for a command that knows the cluster and gives its own advice. */
export const removeAdvice = (message: string): string => message.replace(` ${lostDataAdvice}`, '');
