/** Finds the stages in one student's submission folder, for `grade --submission FOLDER`. */

import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, join } from 'node:path';
import { t } from '@weekend/messages/t';
import { InvalidSubmission, UserError } from '@weekend/workshop/errors';
import type { Stage } from '@weekend/workshop/stages';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { itemOnDisk } from './class-items.ts';
import { collectSubmission, type SubmittedStage } from './submission.ts';

/**
 * Copies each stage to `copies` and returns the files by the stages' names. A stage that is not in the folder becomes a stub,
 * which earns no points. Throws a `UserError` if the folder contains none of the stages, or if one of them cannot be read.
 */
export async function findStagesInFolder(
  folder: string,
  stages: readonly Stage[],
  copies: string,
): Promise<ReadonlyMap<string, string>> {
  const handIns = [{ item: itemOnDisk(folder, statSync(folder)), file: '' }];
  const submission = await collectSubmission({ name: 'submission', labels: [], handIns }, stages, copies);
  const fail = (why: string): never => {
    const message = t('grade-folder', { folder, why });
    throw isSystemError(why) ? new UserError(message) : new InvalidSubmission(message);
  };
  if (submission.refused !== undefined) fail(submission.refused);
  if (submission.stages.every((each) => each.kind === 'missing' && !each.untouched))
    fail(t('grade-folder-without', { names: stages.map(({ name }) => `${name}.ts`).join(', ') }));
  return new Map(submission.stages.map((submitted) => [submitted.stage.name, fileOf(submitted, copies, fail)]));
}

/** Returns whether the reason contains a code such as `ENOSPC`, which is a problem of this computer. */
const isSystemError = (why: string): boolean =>
  why.split(/[^\w.]/).some((word) => Object.hasOwn(constants.errno, word));

function fileOf(submitted: SubmittedStage, copies: string, fail: (why: string) => never): string {
  switch (submitted.kind) {
    case 'copied':
      return submitted.snapshot.file;
    case 'refused':
      return fail(submitted.reason);
    case 'missing': {
      const { stage } = submitted;
      const file = join(copies, 'missing', `${stage.name}.ts`);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, workspacePaths.originalStub(stage));
      return file;
    }
    default:
      return submitted satisfies never;
  }
}
