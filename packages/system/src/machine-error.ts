/** Recognizes and describes an error that the operating system has caused, for example because of a full or read-only disk. */
import { t } from '@weekend/messages/t';
import { exitCodes } from './exit-codes.ts';
import { weekendCommand } from './terminal/command-line.ts';

const codes = ['ENOSPC', 'EDQUOT', 'EFBIG', 'EROFS', 'EACCES', 'EPERM', 'EMFILE', 'ENFILE', 'EIO'];

export const isMachineError = (error: unknown): error is Error =>
  error instanceof Error && codes.includes((error as NodeJS.ErrnoException).code ?? '');

/** Returns the sentence for the `command` that has failed. It advises `doctor`, unless that is the command. */
export const formatMachineError = ({ message: reason }: Error, command: string): string =>
  command.startsWith('weekend doctor')
    ? t('typed-refused', { command, reason })
    : t('typed-machine', { command, reason, doctor: `${weekendCommand()} doctor` });

/** Prints the sentence and ends the process. Throws any other error again. */
export function exitOnMachineError(error: unknown, command: string): never {
  if (!isMachineError(error)) throw error;
  console.error(formatMachineError(error, command));
  process.exit(exitCodes.cannotRun);
}
