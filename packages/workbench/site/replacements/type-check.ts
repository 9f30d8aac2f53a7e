/** Replaces the runner's call of the native compiler. */
import { isMissingImport } from '@weekend/runner/grade/diagnostics';
import type { typeCheck as typeCheckInNode } from '@weekend/runner/grade/type-check';
import { displayPath } from '@weekend/workshop/paths';
import { dirname, relative } from 'pathe';
import { callCompiler } from '../compiler/client.ts';
import { filesOfSubmission } from '../work/files.ts';

export const typeCheck: typeof typeCheckInNode = async (submission) => {
  const file = displayPath(submission);
  const errors = (await callCompiler('check', await filesOfSubmission(submission), file))
    .filter((error) => !isMissingImport(error))
    .map(({ path, line, column, explanation }) => `${relative(dirname(file), path)}:${line}:${column} ${explanation}`);
  return errors.length > 0 ? { kind: 'errors', errors } : { kind: 'compiles' };
};
