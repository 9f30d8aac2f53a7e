/** Creates the folder of a page's reader: a starter, or a copy of the repository. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { findCodeBlocks } from '@weekend/book/code-blocks';
import { writeZip } from '@weekend/class-grader/write-zip';
import { root } from '@weekend/system/paths';
import { referenceFile, stages, stubFile } from '@weekend/workshop/stages';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { copyStarter } from '../starter.ts';
import type { PagePlan } from './plan.ts';

const git = (cwd: string, ...args: string[]): string =>
  execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' });

/** The three students of the mentor's page on grading. */
const sampleClass = { anna: 'election.ts', ben: 'checkpoints/step-3.ts', cleo: 'checkpoints/step-1.ts' };

/** Creates the folder or undoes the previous page's changes. Then adds the files that this page's reader has written. */
export async function prepareFolder(
  folder: string,
  { kind, solved, text }: Pick<PagePlan, 'kind' | 'solved' | 'text'>,
): Promise<void> {
  if (!existsSync(folder)) await createFolder(folder, kind);
  git(folder, 'checkout', '.');
  git(folder, 'clean', '-dfx', '--exclude=node_modules');
  for (const stage of stages)
    writeFileSync(join(folder, relative(root, stubFile(stage))), workspacePaths.originalStub(stage));
  for (const stage of solved)
    for (const file of globSync('!(*.test).ts', { cwd: dirname(referenceFile(stage)) }))
      cpSync(join(root, 'solutions', stage.folder, file), join(folder, 'exercises', stage.folder, file));
  const example = findCodeBlocks(text).find(({ language }) => language === 'ts')?.code ?? '';
  for (const path of text.match(/exercises\/\d[\w-]+\/try\.ts/g) ?? []) writeFileSync(join(folder, path), example);
  if (text.includes(' ../marks/submissions'))
    for (const [student, file] of Object.entries(sampleClass))
      cpSync(join(root, 'solutions/03-election', file), join(folder, '../marks/submissions', student, 'election.ts'));
  const data = readFileSync(join(root, 'solutions/03-election/checkpoints/step-6.ts'));
  if (text.includes(' ../mia')) {
    const files = { mia: data.toString().replace('lastLogIndex >=', 'lastLogIndex >'), 'mia-fixed': data };
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(join(folder, '..', name), { recursive: true });
      writeFileSync(join(folder, '..', name, 'election.ts'), content);
    }
  }
  if (text.includes(' ../marks/ada.zip')) {
    mkdirSync(join(folder, '../marks'), { recursive: true });
    writeFileSync(join(folder, '../marks/ada.zip'), writeZip([{ name: 'exercises/03-election/election.ts', data }]));
  }
}

export async function createFolder(folder: string, kind: PagePlan['kind']): Promise<void> {
  if (kind === 'starter') await copyStarter(folder);
  else
    for (const path of git(root, 'ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0'))
      if (path !== '' && existsSync(join(root, path))) cpSync(join(root, path), join(folder, path));
  git(folder, 'init');
  git(folder, 'add', '--force', '.');
  linkPackages(folder);
}

type Manifest = { name: string } & Partial<Record<'dependencies' | 'devDependencies' | 'optionalDependencies', object>>;

const readManifest = (home: string): Manifest => JSON.parse(readFileSync(join(home, 'package.json'), 'utf8'));

/** Replaces an installation: links the folder's own packages, and those installed packages that it needs. */
function linkPackages(folder: string): void {
  const link = (target: string, path: string): void => {
    if (!existsSync(target) || existsSync(join(folder, path))) return;
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    symlinkSync(target, join(folder, path), 'junction');
    if (!target.includes('node_modules')) return;
    for (const name of Object.keys(readManifest(target).dependencies ?? {}))
      link(join(root, 'node_modules', name), join('node_modules', name));
  };
  // Docker does not follow links, so the packages of the image are copied.
  const inImage = readFileSync(join(root, '.dockerignore'), 'utf8').match(/(?<=^!)node_modules\/.*/gm) ?? [];
  for (const path of ['node_modules/.bin', ...inImage])
    cpSync(join(root, path), join(folder, path), { recursive: true, verbatimSymlinks: true });
  // The other lines list all installed packages. This folder has fewer, so `npm start` would install again.
  const [fingerprint = ''] = readFileSync(join(root, 'node_modules/.raft-weekend'), 'utf8').split('\n');
  writeFileSync(join(folder, 'node_modules/.raft-weekend'), fingerprint);
  for (const home of globSync(['package.json', '{packages,exercises,solutions}/*/package.json'], { cwd: folder }).map(
    dirname,
  )) {
    const { name, dependencies, devDependencies, optionalDependencies } = readManifest(join(folder, home));
    if (home !== '.') link(join(folder, home), join('node_modules', name));
    const paths = Object.keys({ ...dependencies, ...devDependencies, ...optionalDependencies })
      .filter((each) => !/^@(weekend|exercises|solutions)\//.test(each))
      .flatMap((each) => [join(home, 'node_modules', each), join('node_modules', each)]);
    for (const path of paths) link(join(root, path), path);
  }
}
