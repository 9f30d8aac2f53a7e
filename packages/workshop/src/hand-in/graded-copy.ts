/** Copies one stage of a submission, so that it cannot change while it is graded. */
import { createHash } from 'node:crypto';
import { mkdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Stage } from '../stages.ts';
import type { StageFiles, StageSource } from './stage-files.ts';

export interface GradedCopy {
  stage: Stage;
  /** The absolute path of the copy. */
  file: string;
  source: StageSource;
  /** A hash of the files' contents. */
  hash: string;
}

/** Copies the files of a stage to a subfolder of `folder`, and replaces the earlier copy. */
export function copyStage(stage: Stage, { files, source }: StageFiles, folder: string): GradedCopy {
  const stageFolder = join(folder, stage.folder);
  rmSync(stageFolder, { recursive: true, force: true });
  const hash = createHash('sha256').update(stage.name);
  for (const { path, text } of files) {
    const file = join(stageFolder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text, { mode: 0o644 });
    hash.update(`\0${path}\0${text.length}\0`).update(text);
  }
  return { stage, file: join(realpathSync(stageFolder), `${stage.name}.ts`), source, hash: hash.digest('hex') };
}

/** Returns the folder that contains the copies, as `STUDENT/03-election/election.ts`. */
export const copiesFolder = (out: string): string => join(out, 'submissions');
