// Lets one process at a time change the installation. A second one would take the unfinished installation for a broken one.
import { existsSync, mkdirSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fail } from './fail.js';
import { dataFolder } from './places.js';

const lock = join(dataFolder, 'install.lock');

/** Calls `install`, or ends the program with a message if another process is installing. */
export const withInstallLock = async (install) => {
  acquire();
  process.on('exit', release);
  await install();
  process.off('exit', release);
  release();
};

const acquire = () => {
  mkdirSync(dataFolder, { recursive: true, mode: 0o700 });
  try {
    writeFileSync(lock, String(process.pid), { flag: 'wx' });
  } catch (error) {
    if (error.code !== 'EEXIST') throw error;
    const pid = Number(readFileSync(lock, 'utf8'));
    if (isOtherProcess(pid))
      fail(
        `Cannot install the packages: process ${pid} is already installing them. Wait for it, and run \`npm start\` again. If no installation is running, delete ${lock}.`,
        `パッケージをインストールできません：プロセス ${pid} がインストール中です。終わってから、もう一度 \`npm start\` を実行してください。インストール中でなければ、${lock} を削除してください。`,
      );
    writeFileSync(lock, String(process.pid));
  }
};

const release = () => {
  if (existsSync(lock)) unlinkSync(lock);
};

const isOtherProcess = (pid) => {
  try {
    return pid > 0 && pid !== process.pid && process.kill(pid, 0);
  } catch {
    return false;
  }
};
