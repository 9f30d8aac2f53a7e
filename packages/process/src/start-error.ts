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

/** Follows the error of a data folder that another protocol has written. */
export const otherDataAdvice =
  'Start the node as before, or delete the data. With Docker Compose, "docker compose down -v" deletes it.';

const newClusterAdvice =
  'This protocol cannot replace a node. To start a new cluster, delete all data with "npx weekend cluster down", or with Compose "docker compose down -v".';

/** Replaces the advice to run `cluster replace`, which refuses the nodes of `--protocol`. */
export const adviseNewCluster = (message: string): string =>
  message.replace(/(?<=\. )[^.]*"npx weekend cluster replace.*/, newClusterAdvice);

/** Removes the advice about the data, for a command that knows the cluster and gives its own advice. */
export const removeAdvice = (message: string): string =>
  [lostDataAdvice, otherDataAdvice, newClusterAdvice].reduce((rest, each) => rest.replace(` ${each}`, ''), message);
