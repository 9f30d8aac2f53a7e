/** A command may replace the file that the user names as its output, unless it also reads this file. */
import { t } from '@weekend/messages/t';
import { UserError } from '../errors.ts';
import { isSameFile } from '../paths.ts';

/** Throws if `output` is one of the `inputs`, also under another path. */
export function protectInputs(output: string | undefined, inputs: readonly (string | undefined)[]): void {
  if (output && inputs.some((input) => input && isSameFile(output, input)))
    throw new UserError(t('output-is-input', { file: output }));
}
