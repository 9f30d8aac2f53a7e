/** Adapts the manual to a student's folder, which has no tests, tools or mentor's pages. */
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';

const relativeLink = /\[([^[\]]+)\]\((?!\w+:|\/)([^)#\s]+)[^)]*\)/g;

/** Replaces each link to a missing file by the link's text and the file's path in the repository. */
export function removeDeadLinks(folder: string): void {
  for (const page of globSync('docs/*.md', { cwd: folder })) {
    const text = readFileSync(join(folder, page), 'utf8').replaceAll(relativeLink, (link, label, target) => {
      const path = posix.join('docs', target);
      return existsSync(join(folder, path)) ? link : `${label} (\`${path}\` in the repository)`;
    });
    writeFileSync(join(folder, page), text);
  }
}
