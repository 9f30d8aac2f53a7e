/** Tests that the image contains everything that a node needs, and nothing else. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { expect, test } from 'vitest';
import { contextItems, readIgnore } from './context.ts';

const { included } = readIgnore(readFileSync(join(root, '.dockerignore'), 'utf8'));
const names = contextItems().map(({ name }) => name);

interface Manifest {
  dependencies?: Record<string, string>;
}
const manifestOf = (folder: string): Manifest => JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8'));

/**
 * Returns all packages that `@weekend/process`, `@weekend/raft` and `@weekend/api` need at run time, according to their
 * package.json files.
 */
function productionClosure(): { thirdParty: string[]; ownPackages: string[] } {
  const seen = new Set<string>();
  const visit = (folder: string): void => {
    if (seen.has(folder)) return;
    seen.add(folder);
    for (const name of Object.keys(manifestOf(folder).dependencies ?? {}))
      visit(name.startsWith('@weekend/') ? `packages/${name.slice('@weekend/'.length)}` : `node_modules/${name}`);
  };
  visit('packages/process');
  visit('packages/raft');
  visit('packages/api');
  // In a student's folder, the reference solutions are encrypted. Nodes decrypt them with this package.
  visit('packages/sealed');
  // The loader of students' files needs this library.
  visit('node_modules/@exodus/bytes');
  const all = [...seen].sort();
  return {
    thirdParty: all.filter((folder) => folder.startsWith('node_modules/')),
    ownPackages: all.filter((folder) => folder.startsWith('packages/')),
  };
}

test('.dockerignore includes exactly the packages that a node needs at run time', () => {
  const { thirdParty, ownPackages } = productionClosure();
  expect(included.filter((path) => path.startsWith('node_modules/')).sort()).toEqual(thirdParty);
  expect(included.filter((path) => path.startsWith('packages/')).sort()).toEqual([
    ...ownPackages,
    'packages/workshop/src/loader',
  ]);
});

test('no package has dependencies in its own node_modules folder, which the image would not include', () => {
  const { ownPackages, thirdParty } = productionClosure();
  const packageFiles = [...ownPackages, ...thirdParty].flatMap((folder) =>
    Object.keys(manifestOf(folder).dependencies ?? {})
      .filter((name) => !name.startsWith('@weekend/'))
      .filter((name) => existsSync(join(root, folder, 'node_modules', name)))
      .map((name) => `${folder} has its own ${name}`),
  );
  expect(packageFiles).toEqual([]);
});

test('the image contains the student’s file and the reference', () => {
  expect(names).toContain('exercises/03-election/election.ts');
  expect(names).toContain('solutions/03-election/election.ts');
  expect(names).toContain('packages/process/src/main.ts');
  expect(names).toContain('packages/process/Dockerfile');
});

test('the image contains no keys, results or tests', () => {
  const unwantedFiles = names.filter((name) =>
    /\.env$|\.weekend|\.turbo|\.results|^(?!node_modules).*\.test\.ts$/.test(name),
  );
  expect(unwantedFiles).toEqual([]);
});

test('throws an error if .dockerignore has an unexpected format', () => {
  expect(() => readIgnore('node_modules\n')).toThrow('Cannot read .dockerignore');
  expect(() => readIgnore('*\n!a\nb\n!c\n')).toThrow('Cannot read .dockerignore');
});

test('the user of the image owns all copied files, whatever the umask of the clone was', () => {
  const lines = readFileSync(join(root, 'packages/process/Dockerfile'), 'utf8');
  const user = /^USER (.+)$/m.exec(lines)?.[1];
  expect(new Set(lines.match(/^COPY \S+/gm))).toEqual(new Set([`COPY --chown=${user}`]));
});

test('the compile cache gets the options of the node, and the health check does not', () => {
  const text = readFileSync(join(root, 'packages/process/Dockerfile'), 'utf8');
  const [ofCache, ofNode] = text.split(/^ENTRYPOINT/m).map((part) => part.match(/"--\w[^"]*"/g));
  expect(ofNode).toContain('"--expose-gc"');
  expect(ofCache).toEqual(ofNode);
  expect(text).not.toMatch(/^ENV NODE_OPTIONS/m);
});
