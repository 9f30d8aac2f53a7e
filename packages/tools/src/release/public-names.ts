/** Lists the names that other programs can depend on: exports, commands, flags, JSON keys, milestone ids and routes. */
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Command } from 'commander';
import { parseSync } from 'oxc-parser';

type Group = [title: string, names: string[]];

const libraries =
  'checkers client concurrency consistency gossip log-store protocol raft scheduling secret-sharing simulator';

/** `root` is an installed copy of the repository, of any release. */
export async function publicNames(root: string): Promise<Record<string, string[]>> {
  const groups: Group[] = [
    ['npm scripts', Object.keys(JSON.parse(read(root, 'package.json')).scripts)],
    ...libraries.split(' ').flatMap((name) => packageExports(join(root, 'packages', name))),
    [
      'sorted of @weekend/raft',
      Object.keys((await import(pathToFileURL(join(root, 'packages/raft/src/index.ts')).href)).sorted),
    ],
    ...(await commands(root)),
    ...jsonNames(root),
    ...['api', 'process', 'progress-board'].map(
      (name): Group => [`routes of ${name}`, routes(join(root, 'packages', name))],
    ),
  ];
  return Object.fromEntries(groups.map(([title, names]) => [title, [...new Set(names)].sort()]));
}

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');

function packageExports(folder: string): Group[] {
  const { name, exports } = JSON.parse(read(folder, 'package.json'));
  return Object.entries<string>(exports).map(([path, file]) => [name + path.slice(1), fileExports(join(folder, file))]);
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
  const { createProgram } = await import(pathToFileURL(join(root, 'packages/cli/src/program/program.ts')).href);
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

interface Status {
  stages: { stage: string; milestones: { id: string; formerIds?: string[] }[] }[];
}

function jsonNames(root: string): Group[] {
  const run = (...args: string[]): unknown =>
    JSON.parse(
      spawnSync(process.execPath, ['packages/cli/bin/weekend.js', ...args, '--json'], { cwd: root, encoding: 'utf8' })
        .stdout,
    );
  const mutant = ['election', '--submission', 'solutions/03-election/mutants/majority/counts-refusals.ts'];
  const status = run('status') as Status;
  return [
    ['status --json', keyPaths(status)],
    ['grade --json', keyPaths(run('grade', ...mutant, '--seeds', '1'))],
    ['replay --json', keyPaths(run('replay', ...mutant, '--seed', '1', '--milestone', 'majority'))],
    ['diff --json', keyPaths(run('diff', 'election'))],
    ...status.stages.map(
      ({ stage, milestones }): Group => [
        `milestones of ${stage}`,
        milestones.flatMap(({ id, formerIds = [] }) => [id, ...formerIds]),
      ],
    ),
  ];
}

/** The content of these fields depends on the run. */
const variableFields = ['values', 'state', 'before', 'after'];

function keyPaths(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(keyPaths);
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => [
    key,
    ...(variableFields.includes(key) ? [] : keyPaths(inner).map((path) => `${key}.${path}`)),
  ]);
}

/** Finds the routes in the source. The tests of each server check what they return. */
function routes(folder: string): string[] {
  const files = globSync('src/**/*.ts', { cwd: folder }).filter((file) => !file.endsWith('.test.ts'));
  return files.flatMap(
    (file) =>
      read(folder, file).match(
        /(?<=\.(?:get|put|post|delete)\('|case '(?:[A-Z]+ )?)\/[\w/.-]*|(?<=')\/v1(?:\/[\w-]+)+/g,
      ) ?? [],
  );
}
