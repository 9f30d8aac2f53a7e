/** Checks everything on this computer that the workshop uses. */
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { tempVariable } from '@weekend/system/files/temp-folder';
import { root } from '@weekend/system/paths';
import { type Check, orNoReply } from './check.ts';
import { conflicts } from './conflicts.ts';
import { clock, diskSpace, fileEvents, mayWrite, ports } from './machine.ts';
import {
  browser,
  clusters,
  compiler,
  compose,
  docker,
  git,
  levelDb,
  node,
  pnpm,
  powerShell,
  volumes,
} from './tools.ts';

export async function checkMachine(): Promise<Check[]> {
  const checks = await Promise.all([
    node(),
    orNoReply('TypeScript', compiler()),
    levelDb(),
    process.platform === 'win32' ? orNoReply('PowerShell', powerShell()) : [],
    orNoReply('git', git()),
    conflicts(),
    orNoReply('pnpm', pnpm()),
    orNoReply('Docker', docker()),
    orNoReply('Docker Compose', compose()),
    volumes(),
    clusters(),
    orNoReply('browser', browser()),
    ports(),
    diskSpace(),
    clock(join(root, '.weekend')),
    fileEvents(),
    mayWrite('repository', join(root, '.weekend')),
    mayWrite('temporary files', tmpdir(), t('doctor-mend-temp', { variable: tempVariable })),
  ]);
  return checks.flat();
}
