/** Runs `weekend kit DIR`: creates a student's folder that works without a network and without an installed Node.js. */
import { resolve } from 'node:path';
import { t } from '@weekend/messages/t';
import { type ExitCode, exitCodes } from '@weekend/system/exit-codes';
import { print, printJson, printWarning } from '@weekend/system/terminal/output';
import { formatCourse, loadCourse } from '@weekend/workshop/marks/course';
import { makeKit } from './make.ts';
import { platformsFrom } from './platforms.ts';

export interface KitOptions {
  platforms?: string;
  json?: boolean;
}

export async function kit(folder: string, { platforms, json = false }: KitOptions): Promise<ExitCode> {
  const progress = (step: string): void => printWarning(`… ${step}`);
  const made = await makeKit({ folder: resolve(folder), platforms: platformsFrom(platforms), progress });
  if (json) printJson(made);
  else
    print(
      [
        formatCourse(await loadCourse()),
        t('readers-of-kit'),
        t('kit-made', { folder: made.folder, archive: made.archive }),
        t('kit-keys', { keys: made.keys }),
      ].join('\n'),
    );
  return exitCodes.passed;
}
