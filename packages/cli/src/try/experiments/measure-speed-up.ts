/** The experiment of stage 01: counts primes on real threads. */
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { asSvg, asText, measure } from '@weekend/concurrency/speed-up';
import { language } from '@weekend/messages/language';
import { t } from '@weekend/messages/t';
import { root } from '@weekend/system/paths';

export async function* measureSpeedUp(_stage: unknown, url: string, importRules: string): AsyncGenerator<string> {
  const processors = availableParallelism();
  // Includes more threads than processors, to show where the speed-up ends.
  const most = Math.min(processors + 2, 16);
  yield t('try-threads', { most });
  const measured = await measure(url, { most, execArgv: ['--import', importRules] });
  yield asText(measured, processors, language());
  const file = 'exercises/01-concurrency/speed-up.svg';
  writeFileSync(join(root, file), asSvg(measured, processors, language()));
  yield t('try-chart', { file });
}
