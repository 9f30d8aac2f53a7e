/** Copies a folder of the course for students, without the mentor's files. */
import { cpSync } from 'node:fs';
import { basename, join, sep } from 'node:path';

/** Leaves out the mentor's guide, hidden and installed files, and `exercises/own`, which can contain the mentor's Paxos. */
export function copyFolder(root: string, name: string, targetFolder: string): void {
  const isForStudents = (path: string): boolean =>
    !path.endsWith(join(sep, 'exercises', 'own')) && !/^(mentor|node_modules|[.].+)$/.test(basename(path));
  cpSync(join(root, name), join(targetFolder, name), { recursive: true, filter: isForStudents });
}

/** Leaves out the mentor's settings, which contain the path of their Node.js. The student's `npm start` writes its own. */
export function copyEditorFiles(root: string, targetFolder: string): void {
  const filter = (path: string): boolean => basename(path) !== 'settings.json';
  cpSync(join(root, '.vscode'), join(targetFolder, '.vscode'), { recursive: true, filter });
}
