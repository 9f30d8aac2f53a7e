/**
 * Reads the text files of the repository, except those that git ignores. Omits the rules, because they contain examples of
 * violations, and the student's files.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { checksExercises } from '../../src/test-run/test-files.ts';
import type { File } from './rule.ts';

const root = join(import.meta.dirname, '../../../..');

const isText = (path: string): boolean => !/[.](png|jpg|gif|ico|woff2|pdf)$/.test(path);

const isStudentFile = (path: string): boolean => /^exercises\/[^/]+\/(?!README|package[.]json$)/.test(path);

export const repository = (): File[] =>
  execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: root, encoding: 'utf8' })
    .split('\0')
    .filter((path) => path !== '' && !path.startsWith('packages/tools/testing/checks/rules/'))
    .filter((path) => !path.startsWith('exercises/own/') && (checksExercises() || !isStudentFile(path)))
    .filter((path) => isText(path) && existsSync(join(root, path)))
    .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }));
