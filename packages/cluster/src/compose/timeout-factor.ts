/** Chooses the timeout factor of a generated file. While nodes with different factors run together, a read can be outdated. */
import { t } from '@weekend/messages/t';
import type { GeneratedFile } from './generated-file.ts';

/** The factor of a new file. A container on a laptop can wait longer for a processor than Raft's election timeout. */
const newFileFactor = 5;

/** Returns the factor of the flag, or else that of the `earlier` file. A generated file without a factor runs with 1. */
export function chooseTimeoutFactor(
  requested: number | undefined,
  earlier: GeneratedFile | undefined,
): { settings: { timeoutFactor?: number }; warnings: string[] } {
  const isNew = earlier === undefined;
  const written = earlier?.timeoutFactor;
  const timeoutFactor = requested ?? (isNew ? newFileFactor : written);
  const [before, after] = [written ?? 1, timeoutFactor ?? 1];
  return {
    settings: timeoutFactor ? { timeoutFactor } : {},
    warnings: isNew || before === after ? [] : [t('compose-other-factor', { before, after })],
  };
}
