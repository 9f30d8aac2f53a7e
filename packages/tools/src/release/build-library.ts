/** Builds a package for other programs: one JavaScript file for Node 26 and later, and its types. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { root } from '@weekend/system/paths';
import { build } from 'esbuild';

/** The version of the release, so that npm replaces an installed library with that of a newer release. */
const version: string = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version;

/** `name`: the package's folder in `packages`. `folder`: where the built package is written. */
export async function buildLibrary(name: string, folder: string): Promise<void> {
  const source = join(root, 'packages', name);
  await build({
    entryPoints: [join(source, 'src/index.ts')],
    outfile: join(folder, 'index.js'),
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    logLevel: 'warning',
  });
  writeTypes(name, folder);
  cpSync(join(source, 'README.md'), join(folder, 'README.md'));
  cpSync(join(root, 'LICENSE'), join(folder, 'LICENSE'));
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifestOf(name), null, 2));
}

const manifestOf = (name: string): object => ({
  name: `@weekend/${name}`,
  version,
  description: JSON.parse(readFileSync(join(root, 'packages', name, 'package.json'), 'utf8')).description,
  license: 'MIT',
  type: 'module',
  exports: { '.': { types: `./types/${name}/src/index.d.ts`, default: './index.js' } },
  engines: { node: '>=26' },
});

/** Writes the type declarations. Includes types from other packages of this repository, because those are not published. */
function writeTypes(name: string, folder: string): void {
  const types = join(folder, 'types');
  mkdirSync(types);
  const config = join(folder, 'tsconfig.json');
  const options = {
    target: 'ES2025',
    lib: ['ES2025'],
    types: ['node'],
    typeRoots: [join(root, 'node_modules/@types')],
    module: 'esnext',
    moduleResolution: 'bundler',
    strict: true,
    skipLibCheck: true,
    allowImportingTsExtensions: true,
    declaration: true,
    emitDeclarationOnly: true,
    rootDir: join(root, 'packages'),
    outDir: types,
    paths: { '@weekend/*': [join(root, 'packages/*/src/index.ts')] },
  };
  writeFileSync(
    config,
    JSON.stringify({ compilerOptions: options, files: [join(root, 'packages', name, 'src/index.ts')] }),
  );
  const typescript = dirname(createRequire(import.meta.url).resolve('typescript/package.json'));
  execFileSync(process.execPath, [join(typescript, 'bin/tsc'), '-p', config], { encoding: 'utf8' });
  rmSync(config);
  for (const entry of readdirSync(types, { recursive: true, encoding: 'utf8' }).filter((file) =>
    file.endsWith('.d.ts'),
  ))
    useRelativeImports(join(types, entry), types);
}

function useRelativeImports(file: string, types: string): void {
  const text = readFileSync(file, 'utf8')
    .replaceAll(/(['"])(\.{1,2}\/[^'"]+)\.ts\1/g, '$1$2.js$1')
    .replaceAll(/(['"])@weekend\/([\w-]+)\1/g, (_, quote: string, name: string) => {
      const path = relative(dirname(file), join(types, name, 'src/index.js')).replaceAll('\\', '/');
      return `${quote}${path.startsWith('.') ? path : `./${path}`}${quote}`;
    });
  writeFileSync(file, text);
}
