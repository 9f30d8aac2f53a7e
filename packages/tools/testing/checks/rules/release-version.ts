/** Checks that each file that names the current release has the version of the root's `package.json`. */
import type { File, Rule } from '../rule.ts';

const inPage = /(?<=create-raft-weekend-|This is release )\d+\.\d+\.\d+/g;

function versionsIn({ path, text }: File): string[] {
  if (path === 'packages/create/package.json') return [JSON.parse(text).version];
  return path.endsWith('.md') ? (text.match(inPage) ?? []) : [];
}

export const releaseVersion: Rule = {
  name: 'the starter’s package and the pages name the version of package.json',
  check: (files) => {
    const { version } = JSON.parse(files.find(({ path }) => path === 'package.json')?.text ?? '{}');
    return files.flatMap((file) =>
      versionsIn(file)
        .filter((found) => found !== version)
        .map((found) => `${file.path} names release ${found} — write ${version}, as in package.json`),
    );
  },
  broken: [
    { path: 'package.json', text: '{ "version": "1.1.0" }' },
    { path: 'docs/UPGRADING.md', text: 'This is release 1.0.0.' },
  ],
};
