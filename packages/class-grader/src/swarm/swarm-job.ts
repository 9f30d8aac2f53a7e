/** The input of a swarm job: a submission and its grading options, in one file that Docker passes to the task. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { listFilesBelow } from '@weekend/grading/list-folder';
import type { GradingJob } from '../sandbox/sandbox.ts';

export interface SwarmJob extends Omit<GradingJob, 'stage' | 'file'> {
  /** The stage's name. */
  stage: string;
  /** The files of the submission. */
  files: readonly { path: string; text: string }[];
}

/** The path of this file in the task's container. */
export const jobFile = '/submission.json';

/** The only writable folder in the container. It is a small file system in memory. */
export const scratchFolder = '/box';

/** The folder for the unpacked submission. */
export const unpackedFolder = `${scratchFolder}/submission`;

/** The maximum size of a Docker config. */
export const maxJobBytes = 500_000;

export function packJob({ stage, file, ...options }: GradingJob): SwarmJob {
  return { stage: stage.name, ...options, files: readFilesBelow(dirname(file)) };
}

export function readFilesBelow(folder: string): SwarmJob['files'] {
  return listFilesBelow(folder).map((path) => ({ path, text: readFileSync(join(folder, path), 'utf8') }));
}

/** Writes the files into an existing empty folder. */
export function unpackJob({ files }: SwarmJob, folder: string): void {
  for (const { path, text } of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
