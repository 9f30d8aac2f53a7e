/** Creates the checkpoints of a stage: a correct file after each step, in which the later functions are not written yet. */
import { isReason, unmarkReasons } from '@weekend/workshop/code/reasons';
import { parseSync } from 'oxc-parser';
import { instructionsOf } from './derive.ts';
import { countSteps, exported, fileAfterStep, removeUnused } from './file-after-step.ts';

/**
 * Returns the text of each checkpoint, not yet formatted. `model` is the solution with the step comments. `furtherSteps` names
 * the file that solves the further steps, if the stage has any.
 */
export function deriveCheckpoints(model: string, reference: string, furtherSteps?: string): string[] {
  const lastStep = countSteps(model);
  return Array.from({ length: lastStep }, (_, index) => {
    const step = index + 1;
    const header = step === lastStep ? formatLastHeader(step, furtherSteps) : formatHeader(step);
    return `${header}\n${deriveCode(model, reference, step)}\n`;
  });
}

/** Returns the functions of the reference that are still not written after the last step. */
export function functionsWithoutStep(model: string, reference: string): string[] {
  const written = functionNames(fileAfterStep(model, countSteps(model)));
  return functionNames(reference).filter((name) => !written.includes(name));
}

const formatHeader = (step: number): string =>
  `/** A correct file after step ${step}. \`npm run stubs\` generates it. */`;

const formatLastHeader = (step: number, furtherSteps: string | undefined): string => `/**
 * The solution of this stage's main path: a correct file after step ${step}. \`npm run stubs\` generates it.
 * ${furtherSteps ? `The further steps are solved in ${furtherSteps}.` : 'No further step needs code.'}
 */`;

function deriveCode(model: string, reference: string, step: number): string {
  const code = keepOnlyReasons(fileAfterStep(model, step));
  const { object } = exported(parseSync('stage.ts', code).program, 'a checkpoint');
  const written = functionNames(code);
  const unwritten = [...instructionsOf(reference)]
    .filter(([name]) => !written.includes(name))
    .map(([name, instruction]) => `${name}: () => notWritten('${instruction}'),\n`);
  const filled = `${code.slice(0, object.end - 1)}\n${unwritten.join('')}${code.slice(object.end - 1)}`;
  const missingImport = /import \{[^}]*notWritten/.test(code)
    ? ''
    : "import { notWritten } from '@weekend/protocol';\n";
  return unmarkReasons(removeUnused(missingImport + filled.replaceAll("from './", "from '../").trim())).trim();
}

const functionNames = (code: string): string[] =>
  exported(parseSync('stage.ts', code).program, 'a solution').object.properties.flatMap(
    (each) => code.slice(each.start).match(/^(?:async )?(\w+)/)?.[1] ?? [],
  );

/** Removes all other comments, because they can describe a later step. */
const keepOnlyReasons = (source: string): string =>
  parseSync('stage.ts', source)
    .comments.filter(({ start, end }) => !isReason(source.slice(start, end)))
    .reduceRight((code, { start, end }) => code.slice(0, start).replace(/\n? *$/, '') + code.slice(end), source);
