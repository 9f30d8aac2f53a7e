// Lets one process at a time change the installation. A second one would take the unfinished installation for a broken one.
// Each process first writes a file with its id, and then looks for the files of others. So of two processes, at least one sees the other.
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fail } from './fail.js';
import { dataFolder } from './places.js';
import { sendSignal } from './run.js';

/** Calls `install`, or ends the program with a message if another process is installing. */
export const withInstallLock = async (install) => {
  mkdirSync(dataFolder, { recursive: true, mode: 0o700 });
  process.on('exit', release);
  acquire();
  await install();
  process.off('exit', release);
  release();
};

const acquire = () => {
  writeFileSync(fileOf(process.pid), '');
  const others = readdirSync(dataFolder)
    .map((name) => Number(/^install-(\d+)\.lock$/.exec(name)?.[1]))
    .filter((pid) => pid > 0 && pid !== process.pid);
  const pid = others.find((other) => sendSignal(other, 0));
  if (pid)
    fail(
      `Cannot install the packages: process ${pid} is already installing them. Wait for it, and run \`npm start\` again. If no installation is running, delete ${fileOf(pid)}.`,
      `パッケージをインストールできません：プロセス ${pid} がインストール中です。終わってから、もう一度 \`npm start\` を実行してください。インストール中でなければ、${fileOf(pid)} を削除してください。`,
    );
  for (const ended of others) rmSync(fileOf(ended), { force: true });
};

const release = () => rmSync(fileOf(process.pid), { force: true });

const fileOf = (pid) => join(dataFolder, `install-${pid}.lock`);
