/** Runs `weekend doctor`: checks the setup and shows how to fix problems. */

import { type PlainKey, t } from '@weekend/messages/t';
import { type ExitCode, exitCodes } from '@weekend/system/exit-codes';
import { print, printJson } from '@weekend/system/terminal/output';
import { colorize, displayWidth, wrapText } from '@weekend/system/terminal/text';
import { version } from '../program/version.ts';
import type { Check } from './check.ts';
import { checkMachine } from './check-machine.ts';

export async function doctor({ json = false }: { json?: boolean }): Promise<ExitCode> {
  const checks = await checkMachine();
  const healthy = checks.every(({ ok, needed }) => ok || !needed);
  if (json) printJson({ version, healthy, checks });
  else print(formatChecks(checks, healthy));
  return healthy ? exitCodes.passed : exitCodes.failed;
}

function formatChecks(checks: readonly Check[], healthy: boolean): string {
  const verdict = healthy ? colorize('green', t('doctor-healthy')) : colorize('red', t('doctor-unhealthy'));
  return [
    colorize('bold', `Raft Weekend ${version} · ${t('doctor-title')}`),
    ...checks.flatMap(lines),
    '',
    verdict,
  ].join('\n');
}

function lines({ name, ok, needed, is, mend }: Check): string[] {
  const symbol = ok ? colorize('green', '✔') : needed ? colorize('red', '✘') : colorize('yellow', '·');
  const known = names[name];
  const label = known === undefined ? name : t(known);
  const first = `  ${symbol} ${label}${' '.repeat(Math.max(1, 18 - displayWidth(label)))}`;
  const without = ok || needed ? '' : ` ${t('doctor-optional')}`;
  return [
    ...wrapText(`${is}${without}`, first),
    ...(ok || !mend ? [] : [`${' '.repeat(22)}${colorize('cyan', mend)}`]),
  ];
}

/** The message keys for the names of checks. A check that is not listed has the same name in every language. */
const names: Record<string, PlainKey> = {
  browser: 'doctor-browser',
  cluster: 'doctor-cluster',
  ports: 'doctor-ports',
  disk: 'doctor-disk-name',
  clock: 'doctor-clock',
  'file events': 'doctor-file-events',
  exercises: 'doctor-exercises',
  repository: 'doctor-repository',
  'temporary files': 'doctor-temporary',
};
