/** Lists the slips of a stage: each change of one line that a step adds to its checkpoint. */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { checkpointFiles, type Stage } from '@weekend/workshop/stages';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { diffArrays } from 'diff';
import type { Edit } from '../mutation-tests/edited-file.ts';
import { generateMutants } from '../mutation-tests/mutate.ts';

export interface Slip {
  stage: Stage;
  step: number;
  /** The stage, the step and the change. */
  name: string;
  /** The lines of the step's checkpoint, from 1, of which a report must show one. See `listLinesToShow`. */
  linesToShow: number[];
  edit: Edit;
  /** The same change in the last checkpoint. Missing if a later step replaces the line. */
  finalEdit?: Edit;
}

/** Returns the slips in an order that depends on the seed. */
export const listSlips = (stages: readonly Stage[], seed: number): Slip[] =>
  stages
    .flatMap(slipsOfStage)
    .map((slip) => ({ slip, key: hash('sha1', `${seed} ${slip.name}`) }))
    .sort((a, b) => a.key.localeCompare(b.key))
    .map(({ slip }) => slip);

function slipsOfStage(stage: Stage): Slip[] {
  const files = checkpointFiles(stage);
  const texts = [workspacePaths.originalStub(stage), ...files.map((file) => readFileSync(file, 'utf8'))];
  const final = texts.at(-1) as string;
  return files.flatMap((file, index) => {
    const [before = '', text = ''] = texts.slice(index);
    const [old, kept] = [matchLines(text, before), matchLines(text, final)];
    return generateMutants(file, text)
      .filter(({ id, line, edit }) => !old.has(line) && isOneLine(text, edit) && !/notWritten| ends before /.test(id))
      .map(({ id, line, edit }) => {
        const finalLine = kept.get(line);
        const shift = finalLine && codeStart(final, finalLine) - codeStart(text, line);
        const name = `${stage.number} ${id}`;
        const slip = { stage, step: index + 1, name, linesToShow: listLinesToShow(text, line, edit), edit };
        if (shift === undefined) return slip;
        return { ...slip, finalEdit: { ...edit, start: edit.start + shift, end: edit.end + shift } };
      });
  });
}

/** Returns the changed line. For a deleted line, the lines beside it count too. A report shows no comments, so they are skipped. */
function listLinesToShow(text: string, line: number, edit: Edit): number[] {
  if (edit.text !== '') return [line];
  const lines = text.split('\n').flatMap((each, index) => (each.trimStart().startsWith('//') ? [] : [index + 1]));
  const index = lines.indexOf(line);
  return lines.slice(index - 1, index + 2);
}

const isOneLine = (text: string, edit: Edit): boolean =>
  !`${text.slice(edit.start, edit.end)}${edit.text}`.includes('\n');

/** Maps each line of `text` that `other` has too to its number there. Indentation does not count. */
function matchLines(text: string, other: string): Map<number, number> {
  const linesOf = (each: string): string[] => each.split('\n').map((line) => line.trim());
  const matches = new Map<number, number>();
  let [line, otherLine] = [1, 1];
  for (const { added, removed, count } of diffArrays(linesOf(text), linesOf(other))) {
    for (let i = 0; i < count && !added && !removed; i++) matches.set(line + i, otherLine + i);
    if (!added) line += count;
    if (!removed) otherLine += count;
  }
  return matches;
}

/** Returns the position of the first character of a line that is not a space. */
function codeStart(text: string, line: number): number {
  const rest = text.split('\n').slice(line - 1);
  return text.length - rest.join('\n').trimStart().length;
}
