/** Creates the checkpoints of a stage: a correct file after each step, in which the later functions are not written yet. */
import { parseSync } from 'oxc-parser';
import { instructionsOf } from './derive.ts';
import { countSteps, exported, fileAfterStep, removeUnused } from './file-after-step.ts';

/** Returns the text of each checkpoint, not yet formatted. `model` is the solution with the step comments. */
export const deriveCheckpoints = (model: string, reference: string): string[] =>
  Array.from({ length: countSteps(model) }, (_, index) => deriveCheckpoint(model, reference, index + 1));

/** Returns the functions of the reference that are still not written after the last step. */
export function functionsWithoutStep(model: string, reference: string): string[] {
  const written = functionNames(fileAfterStep(model, countSteps(model)));
  return functionNames(reference).filter((name) => !written.includes(name));
}

function deriveCheckpoint(model: string, reference: string, step: number): string {
  const code = removeComments(fileAfterStep(model, step));
  const { object } = exported(parseSync('stage.ts', code).program, 'a checkpoint');
  const written = functionNames(code);
  const unwritten = [...instructionsOf(reference)]
    .filter(([name]) => !written.includes(name))
    .map(([name, instruction]) => `${name}: () => notWritten('${instruction}'),\n`);
  const filled = `${code.slice(0, object.end - 1)}\n${unwritten.join('')}${code.slice(object.end - 1)}`;
  const missingImport = /import \{[^}]*notWritten/.test(code)
    ? ''
    : "import { notWritten } from '@weekend/protocol';\n";
  const header = `/** A correct file after step ${step}. \`npm run stubs\` generates it. */`;
  return `${header}\n${removeUnused(missingImport + filled.replaceAll("from './", "from '../").trim()).trim()}\n`;
}

const functionNames = (code: string): string[] =>
  exported(parseSync('stage.ts', code).program, 'a solution').object.properties.flatMap(
    (each) => code.slice(each.start).match(/^(?:async )?(\w+)/)?.[1] ?? [],
  );

const removeComments = (source: string): string =>
  parseSync('stage.ts', source).comments.reduceRight(
    (code, { start, end }) => code.slice(0, start).replace(/\n? *$/, '') + code.slice(end),
    source,
  );
