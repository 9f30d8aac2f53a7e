/** Defines the commands of `weekend bench`. */

import { bench } from '@weekend/cluster/bench/bench';
import { benchWatch } from '@weekend/cluster/bench/watch-bench';
import { t } from '@weekend/messages/t';
import type { ExitCode } from '@weekend/system/exit-codes';
import { parsePositiveNumber } from '@weekend/system/terminal/parse-number';
import type { Command } from 'commander';
import { flagRules } from '../program/flag-rules.ts';
import { type BenchGradeOptions, benchGrade } from './grade-times.ts';

/** Defines the subcommands of `weekend bench`. Each of them calls `end` with its exit code. */
export function registerBench(program: Command, end: (code: ExitCode) => void): void {
  const measures = program.command('bench').description(t('help-bench'));
  measures
    .command('grade')
    .description(t('help-bench-grade'))
    .argument('[stage...]', t('arg-stage'))
    .option('--runs <n>', t('opt-bench-runs'), parsePositiveNumber, 3)
    .option('--against <folder>', t('opt-bench-against'))
    .option('--json', t('opt-json'))
    .action((stages: string[], options: BenchGradeOptions) => end(benchGrade(stages, options)));
  measures
    .command('watch')
    .description(t('help-bench-watch'))
    .option('--saves <n>', t('opt-saves'), '30')
    .option('--stage <stage>', t('arg-stage'), 'election')
    .option('--json', t('opt-json'))
    .action(async (options) => end(await benchWatch(options)));
  measures
    .command('cluster')
    .description(t('help-bench-cluster'))
    .option('--nodes <sizes>', t('opt-sizes'), '3,5')
    .option('--seconds <n>', t('opt-seconds'), '4')
    .option('--fail-overs <n>', t('opt-fail-overs'), '20')
    .option('--lineup <lineup>', t('opt-lineup-reference'))
    .option('--trust', t('opt-trust'))
    .option('--no-etcd', t('opt-no-etcd'))
    .option('--http', t('opt-bench-http'))
    .option('--json', t('opt-json'))
    .hook('preAction', flagRules({ '--fail-overs': { notWith: ['--http'] }, '--no-etcd': { notWith: ['--http'] } }))
    .action(async (options) => end(await bench(options)));
}
