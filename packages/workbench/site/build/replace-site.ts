/** Replaces the site in a folder. Deletes only the files that the earlier service worker lists. */
import { existsSync, globSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { listFolder } from '@weekend/grading/list-folder';
import { t } from '@weekend/messages/t';
import { parseJson } from '@weekend/protocol/json';
import { readTextIfExists, replaceFile } from '@weekend/system/files/atomic-file';
import { dirname, join, normalize } from 'pathe';

const workerFile = 'service-worker.js';

/** `worker`: the text of the service worker, whose constant `files` lists the paths of `files`. */
export function replaceSite(folder: string, worker: string, files: ReadonlyMap<string, string | Uint8Array>): void {
  for (const path of listEarlierFiles(folder)) deleteWithEmptyFolders(folder, path);

  // The list comes first, so that the next run also finds the files of an interrupted one.
  replaceFile(join(folder, workerFile), worker);
  for (const [path, content] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

/** Throws if the list does not name the solutions of an earlier site, because they would stay published. */
function listEarlierFiles(folder: string): string[] {
  const [, json = ''] = /^const files = (.*);$/m.exec(readTextIfExists(join(folder, workerFile)) ?? '') ?? [];
  const parsed = parseJson(json);
  const listed = Array.isArray(parsed) ? parsed.map(String) : [];

  const solutions = globSync('assets/data-*/solutions.json', { cwd: folder }).map(normalize);
  const unlisted = solutions.find((path) => !listed.includes(path));
  if (unlisted) throw new Error(t('site-unlisted-data', { data: dirname(unlisted) }));
  return listed.filter((path) => normalize(path).startsWith('assets/'));
}

function deleteWithEmptyFolders(folder: string, path: string): void {
  if (existsSync(join(folder, path))) rmSync(join(folder, path));
  for (let parent = dirname(path); parent !== '.'; parent = dirname(parent)) {
    const each = join(folder, parent);
    if (existsSync(each) && listFolder(each).length === 0) rmSync(each, { recursive: true });
  }
}
