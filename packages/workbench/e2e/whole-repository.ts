/** Runs the real command in a copy of the repository, so that no student's file or cluster is changed. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { listFolder } from '@weekend/grading/list-folder';
import { claimFolder } from '@weekend/workshop/testing/claim-folder';
import { mirror } from '@weekend/workshop/testing/mirror';
import { pagesOf } from '../server/dist.ts';

const repository = join(import.meta.dirname, '../../..');

/** During one run of `npm test`, this worker's used copy waits here. Restoring its large folders is faster than copying them. */
const spare = process.env.WEEKEND_TEST_SPARES?.concat(`-whole-${process.pid}`);

export interface Whole {
  root: string;
  link: string;
  /** Saves a changed reference solution as the student's file. */
  save(stage: string, change?: (reference: string) => string): void;
  /** Sends Ctrl-C, and keeps the copy. */
  interrupt(): Promise<void>;
  /** Starts the command after `interrupt`, which changes `link`. */
  startAgain(...options: string[]): Promise<void>;
  /** Sends Ctrl-C, and deletes the copy. Resolves with the output. */
  stop(): Promise<string>;
}

export async function openWhole(): Promise<Whole> {
  // Builds the pages before copying, so that all copies share one build.
  await pagesOf(repository, () => {});
  const root = copy();
  let workbench = await start(root);
  return {
    root,
    get link() {
      return workbench.link;
    },
    interrupt: async () => void (await workbench.stop()),
    async startAgain(...options) {
      workbench = await start(root, options);
    },
    save(stage, change = (text) => text) {
      const folder = listFolder(join(root, 'exercises')).find((name) => name.endsWith(`-${stage}`)) as string;
      const text = readFileSync(join(root, 'solutions', folder, `${stage}.ts`), 'utf8');
      writeFileSync(join(root, 'exercises', folder, `${stage}.ts`), change(text));
    },
    stop: () => workbench.stop().finally(() => remove(root)),
  };
}

async function start(root: string, options: readonly string[] = []): Promise<Pick<Whole, 'link' | 'stop'>> {
  const program = join(root, 'packages/cli/bin/weekend.js');
  const child = spawn(process.execPath, ['--no-warnings', program, 'workbench', ...options], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const ended = once(child, 'close');
  const printed = heard(child);
  return {
    link: await printed.until(/http:\/\/127\.0\.0\.1:\d+\/\?token=\S+/),
    async stop() {
      const wasRunning = child.killed || child.kill('SIGINT');
      await ended;
      if (!wasRunning) throw new Error(`The workbench ended before the test stopped it:\n${printed.text()}`);
      return printed.text();
    },
  };
}

/** Creates the copy. The packages are copied, because they find the repository from their own location. */
function copy(): string {
  const root = claimFolder();
  for (const name of ['docs', 'package.json', 'pnpm-lock.yaml', 'tsconfig.base.json'])
    symlinkSync(join(repository, name), join(root, name));
  const leftOut = ['node_modules', '.results', '.turbo'];
  const filter = (path: string): boolean => !leftOut.includes(basename(path));
  cpSync(join(repository, 'exercises'), join(root, 'exercises'), { recursive: true, filter });
  for (const name of ['packages', 'solutions']) {
    if (spare && existsSync(join(spare, name))) renameSync(join(spare, name), join(root, name));
    mirror(join(repository, name), join(root, name), leftOut);
  }
  linkModules(root);
  return root;
}

function remove(root: string): void {
  rmSync(spare ?? root, { recursive: true, force: true });
  if (spare) renameSync(root, spare);
}

/**
 * Links the copy to the installed packages, and to its own copies of the workspace's packages. Each package has its own links,
 * because packages can need different versions.
 */
function linkModules(root: string): void {
  linkInstalled(join(repository, 'node_modules'), join(root, 'node_modules'));
  mkdirSync(join(root, 'node_modules/@weekend'));
  for (const name of listFolder(join(root, 'packages')).filter((each) => each !== 'README.md')) {
    symlinkSync(join(root, 'packages', name), join(root, 'node_modules/@weekend', name));
    linkInstalled(join(repository, 'packages', name, 'node_modules'), join(root, 'packages', name, 'node_modules'));
  }
}

/** Links everything but the packages of the workspace, which would lead out of the copy. */
function linkInstalled(from: string, to: string): void {
  mkdirSync(to);
  const names = existsSync(from) ? listFolder(from).filter((name) => name !== '@weekend') : [];
  for (const name of names) symlinkSync(join(from, name), join(to, name));
}

function heard(child: ChildProcess) {
  let text = '';
  const waiting = new Set<() => void>();
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (more: string) => {
      text += more;
      for (const look of waiting) look();
    });
  return {
    text: () => text,
    until: (expected: RegExp): Promise<string> =>
      new Promise((resolve, reject) => {
        const look = () => {
          const found = expected.exec(text)?.[0];
          if (found !== undefined) resolve(found);
        };
        waiting.add(look);
        child.once('close', (code) => reject(new Error(`the command ended with ${code} and said: ${text}`)));
        look();
      }),
  };
}
