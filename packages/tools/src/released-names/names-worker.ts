/** The thread of `publicNames`. It imports and runs the code of one release. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parentPort, workerData } from 'node:worker_threads';
import type { Command } from 'commander';
import { parseSync } from 'oxc-parser';
import { jsonKeys } from './json-keys.ts';
import { mistakeNames } from './mistake-names.ts';
import type { Names } from './released-names.ts';
import { stubImports } from './stub-imports.ts';

type Group = [title: string, names: readonly string[]];

const libraries =
  'checkers client concurrency consistency gossip log-store protocol raft scheduling secret-sharing simulator';

async function listNames(root: string, withSlow: boolean): Promise<Names> {
  const groups: Group[] = [
    ['npm scripts', Object.keys(JSON.parse(read(root, 'package.json')).scripts)],
    ...packagesOf(root, libraries).flatMap(packageExports),
    ...packagesOf(root, 'explorer')
      .flatMap(packageExports)
      .filter(([path]) => path.endsWith('/check-protocol')),
    [
      'sorted of @weekend/raft',
      Object.keys((await import(pathToFileURL(join(root, 'packages/raft/src/index.ts')).href)).sorted ?? {}),
    ],
    ...globSync('exercises/[0-9]*/*.ts', { cwd: root })
      .filter((file) => !file.endsWith('.test.ts'))
      .flatMap((file) => Object.entries(stubImports(basename(file, '.ts'), read(root, file)))),
    ...(await commands(root)),
    ...Object.entries({ ...(await jsonKeys(root, withSlow)), ...(await mistakeNames(root)) }),
    ['routes of a node', packagesOf(root, 'api process').flatMap(routes)],
    ['routes of the board', packagesOf(root, 'board progress-board').flatMap(routes)],
    ['routes of the workbench', packagesOf(root, 'workbench').flatMap(routes)],
  ];
  return Object.fromEntries(
    groups.filter(([, names]) => names.length > 0).map(([title, names]) => [title, [...new Set(names)]]),
  );
}

/** Returns the folders of those packages that the release has. */
const packagesOf = (root: string, names: string): string[] =>
  names
    .split(' ')
    .map((name) => join(root, 'packages', name))
    .filter((folder) => existsSync(join(folder, 'package.json')));

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');

/** Leaves out the paths below `internal/`, which are not public. */
function packageExports(folder: string): Group[] {
  const { name, exports } = JSON.parse(read(folder, 'package.json'));
  return Object.entries<string>(exports)
    .filter(([path]) => !path.startsWith('./internal/'))
    .map(([path, file]) => [name + path.slice(1), fileExports(join(folder, file))]);
}

/** Reads the source, so that types are listed too. */
function fileExports(file: string): string[] {
  const entries = parseSync(file, read(file)).module.staticExports.flatMap((statement) => statement.entries);
  return entries.flatMap(
    ({ exportName, moduleRequest }) =>
      exportName.name ?? (moduleRequest ? fileExports(join(dirname(file), moduleRequest.value)) : 'default'),
  );
}

async function commands(root: string): Promise<Group[]> {
  // Earlier releases have another path and another name for this function.
  const [file = ''] = globSync('packages/cli/src/{,program/}program.ts', { cwd: root });
  const { programFor, createProgram = programFor } = await import(pathToFileURL(join(root, file)).href);
  const list = (command: Command, path: string): Group[] => [
    [path, ['--help', ...command.options.flatMap(({ long }) => long ?? [])]],
    ...command.commands.flatMap((each) =>
      [each.name(), ...each.aliases()].flatMap((name) => list(each, `${path} ${name}`)),
    ),
  ];
  const groups: Group[] = [];
  // The program creates the subcommands of a group only if the group is its first argument.
  for (const command of (await createProgram([], () => {})).commands as Command[]) {
    const all = list(await createProgram([command.name()], () => {}), 'weekend');
    groups.push(...all.filter(([path]) => [command.name(), ...command.aliases()].includes(path.split(' ')[1] ?? '')));
  }
  return groups;
}

/** Finds the routes in the source. The tests of each server check what they return. */
function routes(folder: string): string[] {
  const files = globSync('{src,server}/**/*.ts', { cwd: folder }).filter((file) => !file.endsWith('.test.ts'));
  return files.flatMap(
    (file) =>
      expandChoices(read(folder, file)).match(
        /(?<=\.(?:get|put|post|delete)\('|case '(?:[A-Z]+ )?)\/[\w/.:-]*|(?<=(?<!route\()')\/v1(?:\/[\w-]+)+/g,
      ) ?? [],
  );
}

/** Replaces a route such as `'/status/:what{leader|peers}'` by one route for each choice. */
const expandChoices = (source: string): string =>
  source.replaceAll(/'([\w/]*):\w+\{([\w|]+)\}'/g, (_, start: string, choices: string) =>
    choices
      .split('|')
      .map((choice) => `'${start}${choice}'`)
      .join(),
  );

parentPort?.postMessage(await listNames(workerData.root, workerData.withSlow));
