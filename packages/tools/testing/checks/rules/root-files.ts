/** Checks that the root contains only listed files, because newcomers see it first. */
import type { Rule } from '../rule.ts';

const allowed = [
  '.ci',
  '.dependency-cruiser.cjs',
  '.devcontainer',
  '.dockerignore',
  '.gitattributes',
  '.github',
  '.gitignore',
  '.pnpmfile.cjs',
  '.vscode',
  'CONTRIBUTING.md',
  'LICENSE',
  'README.ja.md',
  'README.md',
  'biome.json',
  // A mentor can commit their course.
  'course.yaml',
  'course.yml',
  'docs',
  'exercises',
  'generate-compose.ts',
  'knip.json',
  'package.json',
  'packages',
  'pnpm-lock.yaml',
  'pnpm-workspace.yaml',
  'solutions',
  'tsconfig.base.json',
  'tsconfig.json',
  'turbo.json',
  'vitest.config.ts',
];

export const rootFiles: Rule = {
  name: 'the root contains only listed files',
  check: (files) => {
    const names = new Set(files.map(({ path }) => path.split('/')[0] ?? path));
    return [...names]
      .filter((name) => !allowed.includes(name))
      .map((name) => `${name} lies in the root — move it into a package, or give it a place in root-files.ts`);
  },
  broken: [{ path: 'jest.config.js', text: '' }],
};
