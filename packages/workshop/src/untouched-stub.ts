/** Recognizes a stage that a student has not started. */
import type { Stage } from './stages.ts';
import { workspacePaths } from './workspace/workspace-paths.ts';

/** Returns whether the text is the stage's stub. Ignores comments, strings and layout, which editors and releases change. */
export const isUntouched = (stage: Stage, text: string): boolean =>
  codeOf(text) === codeOf(workspacePaths.originalStub(stage));

const codeOf = (text: string): string =>
  text.replaceAll(/\/\*[\s\S]*?(?:\*\/|$)|\/\/.*|'[^'\n]*'|"[^"\n]*"|[\s;,]/g, '');
