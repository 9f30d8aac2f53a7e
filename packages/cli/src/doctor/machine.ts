/** Checks ports, disk space, permissions and the clock. */

import { mkdirSync, rmSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { checkPort } from '@weekend/process/free-ports';
import { pollEvery } from '@weekend/system/files/poll';
import { displayPath, root } from '@weekend/system/paths';
import { formatPath, weekendCommand } from '@weekend/system/terminal/command-line';
import { type Check, failed, installCommand, passed } from './check.ts';

/** The default ports of a cluster with five nodes. */
const clusterPorts = [8080, 8081, 8082, 8083, 8084];

export async function ports(check: typeof checkPort = checkPort): Promise<Check> {
  const problems = await Promise.all(clusterPorts.map(check));
  const reserved = clusterPorts.filter((_, i) => problems[i] === 'EACCES');
  if (reserved.length > 0)
    return failed(
      'ports',
      false,
      t('doctor-ports-reserved', { ports: reserved.join(', ') }),
      t('doctor-mend-reserved'),
    );
  const usedPorts = clusterPorts.filter((_, i) => problems[i]);
  const [first, last] = [clusterPorts[0] as number, clusterPorts.at(-1) as number];
  if (usedPorts.length === 0) return passed('ports', false, t('doctor-ports-free', { first, last }));
  const mend = t('doctor-mend-ports', { command: `${weekendCommand()} cluster stop` });
  return failed('ports', false, t('doctor-ports-taken', { ports: usedPorts.join(', ') }), mend);
}

const minFreeGb = 0.5;

export function diskSpace(): Check {
  const { bavail, bsize } = statfsSync(root);
  const gigabytes = (bavail * bsize) / 2 ** 30;
  const is = t('doctor-disk', { gigabytes: gigabytes.toFixed(1) });
  return gigabytes >= minFreeGb
    ? passed('disk', true, is)
    : failed('disk', true, is, t('doctor-mend-disk', { gigabytes: minFreeGb }));
}

const enoughBytes = 65_536;

/** `advice` replaces the command that gives the user the folder. */
export function mayWrite(name: string, folder: string, advice?: string): Check {
  const file = join(folder, `.doctor-${process.pid}`);
  try {
    mkdirSync(folder, { recursive: true });
    // Writes some data, because empty files can be created even on a full disk.
    writeFileSync(file, '.'.repeat(enoughBytes));
    rmSync(file);
    return passed(name, true, t('doctor-may-write'));
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code ?? '';
    if (code === 'ENOSPC') {
      rmSync(file, { force: true });
      return failed(name, true, t('doctor-full', { folder: displayPath(folder) }), t('doctor-mend-full'));
    }
    const mend = installCommand({
      linux: `sudo chown -R "$(id -un)" ${formatPath(folder)}`,
      darwin: `sudo chown -R "$(id -un)" ${formatPath(folder)}`,
      win32: `icacls ${formatPath(folder)} /grant "${process.env.USERNAME}:F" /T`,
    });
    return failed(name, true, t('doctor-may-not-write', { folder: displayPath(folder), code }), advice ?? mend);
  }
}

/**
 * The maximum difference between two clocks, in milliseconds. With a larger difference, saved files seem to have wrong
 * times.
 */
const maxClockDifferenceMs = 2_000;

/**
 * Compares the clock with that of the disk, which can belong to another computer, and with the date of the workshop's
 * `package.json`. Needs no network.
 */
export function clock(folder: string): Check {
  const mend = installCommand({
    linux: 'sudo timedatectl set-ntp true',
    darwin: 'sudo sntp -sS time.apple.com',
    win32: 'w32tm /resync',
  });
  const file = join(folder, `.clock-${process.pid}`);
  try {
    mkdirSync(folder, { recursive: true });
    const before = Date.now();
    writeFileSync(file, '');
    const modifiedAt = statSync(file).mtimeMs;
    rmSync(file);
    const difference = modifiedAt < before ? before - modifiedAt : Math.max(0, modifiedAt - Date.now());
    if (difference > maxClockDifferenceMs)
      return failed('clock', false, t('doctor-clock-apart', { seconds: Math.round(difference / 1000) }), mend);
  } catch {
    // This check ignores missing write permissions, because another check reports them.
  }
  const newest = statSync(join(root, 'package.json')).mtimeMs;
  if (newest - Date.now() > maxClockDifferenceMs) return failed('clock', false, t('doctor-clock-behind'), mend);
  return passed('clock', false, new Date().toLocaleString('sv-SE'));
}

/** Reports whether `watch` uses file system events or regular checks. Both work. */
export function fileEvents(): Check {
  const everyMs = pollEvery();
  return passed('file events', false, everyMs < 1000 ? t('doctor-polls', { ms: everyMs }) : t('doctor-events'));
}
