/** Lists the lines of the student's files that ran in a failure. */
import type { Execution } from '@weekend/grading/executed-lines';
import type { CodeLine } from './read-functions.ts';

/** Groups of `FILE:LINE`: the lines of the blamed functions, then those of the deciding event, then those of earlier events. */
export type FailureLines = readonly (readonly string[])[];

/** `mainFile`: the stage's file, if the paths of the failure begin with its folder. */
export function listFailureLines({ blamed, executed = [] }: Execution, mainFile = ''): FailureLines {
  const folder = mainFile.replace(/[^/]*$/, '');
  return [...(blamed ? [blamed] : []), ...executed].map(({ lines }) =>
    lines.map((each) => placeOf({ ...each, file: each.file.replace(folder, '') })),
  );
}

export const placeOf = ({ file, line }: CodeLine): string => `${file}:${line}`;
