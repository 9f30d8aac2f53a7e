import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listFolder } from '@weekend/grading/list-folder';
import { temporaryFolder } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { copyEditorFiles } from './copy-folder.ts';

test('a student gets the tasks of the editor, but not the path of the mentor’s Node.js', () => {
  const [course, starter] = [temporaryFolder(), temporaryFolder()];
  mkdirSync(join(course, '.vscode'));
  writeFileSync(join(course, '.vscode/tasks.json'), '{}');
  writeFileSync(join(course, '.vscode/settings.json'), '{ "editor.tabSize": 2, "vitest.nodeExecutable": "/opt/node" }');
  copyEditorFiles(course, starter);
  expect(listFolder(join(starter, '.vscode'))).toEqual(['tasks.json']);
});
