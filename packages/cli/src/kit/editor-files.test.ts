/** Tests that a kit has the tasks and the debugger of a clone, but starts them with its own Node.js. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { expect, test } from 'vitest';

type Entry = Record<string, unknown> & { args: string[] };

const kitFiles = join(import.meta.dirname, 'files');
const [unix, windows] = ['/weekend', '\\weekend.cmd'].map((file) => `\${workspaceFolder}${file}`);

const readEntries = (folder: string, file: string, list: string): Entry[] =>
  JSON.parse(readFileSync(join(folder, '.vscode', file), 'utf8'))[list];

test('the tasks of a kit run `weekend` instead of `node`', { tags: ['house-rules'] }, () => {
  const expected = readEntries(root, 'tasks.json', 'tasks').map((task) => ({
    ...task,
    command: unix,
    windows: { command: windows },
    args: task.args.slice(1),
  }));
  expect(readEntries(kitFiles, 'tasks.json', 'tasks')).toEqual(expected);
});

test('F5 in a kit runs `weekend` instead of `node`', { tags: ['house-rules'] }, () => {
  const expected = readEntries(root, 'launch.json', 'configurations').map((configuration) => ({
    ...configuration,
    program: undefined,
    runtimeExecutable: unix,
    windows: { runtimeExecutable: windows },
  }));
  expect(readEntries(kitFiles, 'launch.json', 'configurations')).toEqual(expected);
});
