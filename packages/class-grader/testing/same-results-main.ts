/**
 * Compares `grade` with `class grade` for each reference, each variant, one mutant per milestone, and the given files, whose
 * names begin with a stage's number. Skips the files that the log lists as equal, so an interrupted run can continue.
 * A mutant runs only in its own milestone. With the default number of seeds, the comparison takes hours.
 *
 *     node packages/class-grader/testing/same-results-main.ts [--log FILE] [--only PATTERN] [--seeds N] [FILE...]
 */
import { appendFileSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import { basename, dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { defaultRandomOptions } from '@weekend/grading';
import { listFolder } from '@weekend/grading/list-folder';
import { findMutants } from '@weekend/grading/mutants';
import { readTextIfExists } from '@weekend/system/files/atomic-file';
import { displayPath } from '@weekend/system/paths';
import { print } from '@weekend/system/terminal/output';
import { referenceFile, type Stage, stages } from '@weekend/workshop/stages';
import { gradeTwice } from './same-results.ts';

enableCompileCache();
const { values, positionals } = parseArgs({
  options: {
    log: { type: 'string', default: 'same-results.log' },
    only: { type: 'string', default: '' },
    seeds: { type: 'string', default: String(defaultRandomOptions.seeds) },
  },
  allowPositionals: true,
});
const finished = new Set(readTextIfExists(values.log)?.split('\n'));
const jobs = stages
  .flatMap((stage) => filesOf(stage).map((file) => ({ stage, file, name: displayPath(file) })))
  .filter(({ name }) => new RegExp(values.only).test(name) && !finished.has(`${name}\tequal`));

for (const [i, { stage, file, name }] of jobs.entries()) {
  const result = await compare(stage, file).catch((error: Error) => `not graded: ${error.message.split('\n')[0]}`);
  appendFileSync(values.log, `${name}\t${result}\n`);
  print(`[${i + 1}/${jobs.length}] ${name}: ${result}`);
  if (result !== 'equal') process.exitCode = 1;
}

function filesOf(stage: Stage): string[] {
  const folder = dirname(referenceFile(stage));
  const mutants = findMutants(folder);
  return [
    referenceFile(stage),
    ...listFolder(join(folder, 'variants')).map((name) => join(folder, 'variants', name)),
    ...stage.milestones.flatMap(({ id }) => mutants.find(({ milestone }) => milestone === id)?.file ?? []),
    ...positionals.filter((file) => basename(file).startsWith(stage.number)).map((file) => resolve(file)),
  ];
}

async function compare(stage: Stage, file: string): Promise<string> {
  const milestone = findMutants(dirname(referenceFile(stage))).find((mutant) => mutant.file === file)?.milestone;
  const { atHome, inClass } = await gradeTwice(stage, file, { milestone, seeds: Number(values.seeds) });
  const different = Object.keys(atHome).filter((id) => atHome[id] !== inClass[id]);
  return different.map((id) => `${id} passes only ${atHome[id] ? 'at home' : 'in class'}`).join(', ') || 'equal';
}
