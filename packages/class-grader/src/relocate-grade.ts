/** Removes the mentor's paths from a grade, so that students with equal files can share it, and can read it. */
import { dirname, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { displayPath, root } from '@weekend/system/paths';
import { formatPath } from '@weekend/system/terminal/command-line';
import type { Grade } from '@weekend/workshop/grade';

/** Returns the grade for the copy `file`. Only `submission` and the commands in `replay` contain its path. */
export function relocateGrade(grade: Grade, file: string): Grade {
  const folder = dirname(resolve(root, grade.submission));
  const prefixes = [pathToFileURL(folder).href, folder, displayPath(folder), pathToFileURL(root).href, root];
  return JSON.parse(JSON.stringify(grade), (key, value: unknown) => {
    if (typeof value !== 'string') return value;
    if (key === 'submission') return displayPath(file);
    if (key === 'replay') return `${replayAtHome(value)} --submission ${formatPath(file)}`;
    return prefixes.reduce((text, prefix) => text.replaceAll(`${prefix}/`, '').replaceAll(prefix + sep, ''), value);
  });
}

/** Returns the command that replays a failure with the student's own file. */
export const replayAtHome = (command: string): string => command.replace(/ --submission .*/s, '');
