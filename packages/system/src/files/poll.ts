/** Decides how often the watcher checks the files itself: rarely if the system reports changes, otherwise often. */
import { readFileSync, statfsSync } from 'node:fs';
import { t } from '@weekend/messages/t';
import { UserError } from '../errors.ts';
import { root } from '../paths.ts';

/** Returns the interval in milliseconds. WEEKEND_POLL overrides the default. */
export function pollEvery(env: NodeJS.ProcessEnv = process.env, folder = root): number {
  const request = env.WEEKEND_POLL;
  if (request === undefined || request === '') return isElsewhere(folder) ? shortInterval : longInterval;
  const ms = Number(request);
  if (Number.isInteger(ms) && ms >= 20 && ms <= 60_000) return ms;
  throw new UserError(t('watch-poll', { value: request }));
}

const shortInterval = 150;
const longInterval = 1_000;

/** File systems without change events: NFS, SMB, CIFS, SMB2, 9p, FUSE, VirtualBox. */
const fileSystemsWithoutEvents = [0x6969, 0x517b, 0xff534d42, 0xfe534d42, 0x01021997, 0x65735546, 0x786f4256];

function isElsewhere(folder: string): boolean {
  if (process.platform === 'win32' || process.platform === 'darwin') return false;
  try {
    return fileSystemsWithoutEvents.includes(statfsSync(folder).type) || (isWsl() && folder.startsWith('/mnt/'));
  } catch {
    return true;
  }
}

const isWsl = (): boolean => /microsoft/i.test(readFileSync('/proc/version', 'utf8'));
