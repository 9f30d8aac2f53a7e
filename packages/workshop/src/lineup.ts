/**
 * A lineup chooses the file of each stage: `--lineup election=mine`, `=reference` or `=path/to/file.ts`. `mine` or `reference`
 * alone applies to all stages that the lineup does not name.
 */

import { t } from '@weekend/messages/t';
import { UserError } from './errors.ts';
import { findStage, referenceFile, type Stage, stages, stubFile } from './stages.ts';
import { submissionFile } from './submission-file.ts';
import { readSkippedStages } from './workspace/skipped-stages.ts';
import { workspacePaths } from './workspace/workspace-paths.ts';

/** The absolute path of each stage's file, by the stage's name. */
export type Lineup = Record<string, string>;

/** The file to use for stages that the lineup does not name. */
export type DefaultOwner = 'mine' | 'reference';

/**
 * Parses the value of `--lineup`. `text` is undefined if the flag is missing. If the default is `mine`, stages that the
 * student has skipped with `catch-up` use the reference solution. Checks that every file exists.
 */
export function parseLineup(text: string | undefined, defaultOwner: DefaultOwner, attempt: string): Lineup {
  const { named, others = defaultOwner } = parseChoices(text, attempt);
  const standIns = others === 'mine' ? readSkippedStages(workspacePaths) : [];
  const files: Lineup = {};
  for (const stage of stages) {
    const owner = standIns.includes(stage.name) ? 'reference' : others;
    files[stage.name] = submissionFile(named[stage.name] ?? fileOf(stage, owner), attempt);
  }
  return files;
}

/** The options that choose a submission: a file, or a lineup. */
export interface SubmissionOptions {
  submission?: string;
  lineup?: string;
}

/** Returns the submission to use. Default: the student's own file. */
export function findSubmission(stage: Stage, { submission, lineup }: SubmissionOptions, attempt: string): string {
  const { named, others = 'mine' } = parseChoices(lineup, attempt);
  const fromLineup = named[stage.name];
  if (submission !== undefined && fromLineup !== undefined)
    throw new UserError(t('lineup-and-submission', { attempt, stage: stage.name }));
  return submissionFile(submission ?? fromLineup ?? fileOf(stage, others), attempt);
}

/**
 * Returns the files that the lineup selects for the other stages that run together with this one. The keys are the
 * names of those stages.
 */
export function otherStageFiles(stage: Stage, { lineup }: SubmissionOptions, attempt: string): Lineup {
  const { named, others } = parseChoices(lineup, attempt);
  const requiredStages = (stage.runsWith ?? []).flatMap((name) => {
    const file = named[name] ?? (others && fileOf(findStage(name, attempt), others));
    return file === undefined ? [] : [[name, submissionFile(file, attempt)] as const];
  });
  return Object.fromEntries(requiredStages);
}

/** Returns the files of the stages that `--lineup` names, and its choice for the other stages. */
export function parseChoices(
  text: string | undefined,
  attempt: string,
): { named: Lineup; others: DefaultOwner | undefined } {
  const parts = text?.split(',').map((part) => part.trim()) ?? [];
  const others = parts.find(isOwner);
  const named: Lineup = {};
  for (const part of parts.filter((each) => each !== others)) {
    const equals = part.indexOf('=');
    const owner = part.slice(equals + 1).trim();
    if (equals < 1 || owner === '') throw new UserError(t('lineup-part', { attempt, part }));
    const stage = findStage(part.slice(0, equals).trim(), attempt);
    if (named[stage.name]) throw new UserError(t('lineup-twice', { attempt, stage: stage.name }));
    named[stage.name] = isOwner(owner) ? fileOf(stage, owner) : owner;
  }
  return { named, others };
}

const isOwner = (word: string): word is DefaultOwner => word === 'mine' || word === 'reference';

const fileOf = (stage: Stage, owner: DefaultOwner): string =>
  owner === 'mine' ? stubFile(stage) : referenceFile(stage);
