/** Stores the results of a class on disk: one file per student and stage, written atomically. */
import { createHash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { tryReadJson, writeFileAtomic } from '@weekend/system/files/atomic-file';
import { fingerprintOf } from '@weekend/workshop/files/code-hash';
import type { Grade } from '@weekend/workshop/grade';
import type { Stage } from '@weekend/workshop/stages';
import type { IsolatedLimits } from './isolated-limits.ts';
import { packageFolders } from './sandbox/source-files.ts';

export interface Result {
  student: string;
  /** The stage's name. */
  stage: string;
  /** The hash of the graded files. */
  hash: string;
  /** The fingerprint of the grader. */
  grader: string;
  /** The first seed of the random runs. */
  seed: number;
  /** The release that made the grade. Missing in results of 0.4.0 and earlier. */
  release?: string;
  grade: Grade;
  /** What another release gave the same file. A run that continues an interrupted one needs it. */
  earlier?: EarlierPoints | undefined;
}

export interface EarlierPoints {
  release?: string | undefined;
  points: number;
  /** The ids of the passed milestones. */
  passed: readonly string[];
}

export class Results {
  readonly #folder: string;

  constructor(out: string) {
    this.#folder = join(out, 'results');
  }

  /** Returns the stored result if the submission, the grader and the seed are the same. */
  find(key: Omit<Result, 'grade'>): Result | undefined {
    const result = this.findOfAnyGrader(key);
    return result?.grader === key.grader ? result : undefined;
  }

  /** Returns the stored result if the submission and the seed are the same. */
  findOfAnyGrader({ student, stage, hash, seed }: Omit<Result, 'grade'>): Result | undefined {
    const result = this.read(student, stage);
    return result?.hash === hash && result.seed === seed ? result : undefined;
  }

  /** Returns `undefined` if the file is missing or damaged. The stage is then graded again. */
  read(student: string, stage: string): Result | undefined {
    return tryReadJson(this.#file(student, stage)) as Result | undefined;
  }

  save(result: Result): void {
    writeFileAtomic(this.#file(result.student, result.stage), JSON.stringify(result));
  }

  delete(student: string, stage: string): void {
    rmSync(this.#file(student, stage), { force: true });
  }

  #file(student: string, stage: string): string {
    return join(this.#folder, student, `${stage}.json`);
  }
}

/**
 * Identifies the grader of a stage: its code, its limits and the allowed imports. If one of them changes, submissions are graded
 * again.
 */
export function graderFingerprint({ imports }: Pick<Stage, 'imports'>, limits: IsolatedLimits): string {
  const settings = createHash('sha256')
    .update(JSON.stringify([imports, limits]))
    .digest('hex')
    .slice(0, 16);
  return `${codeFingerprint()}-${settings}`;
}

let cachedFingerprint: string | undefined;

/**
 * Returns the hash of the grader's code. Computes it only once, because the code of a running grader does not change.
 */
function codeFingerprint(): string {
  cachedFingerprint ??= fingerprintOf(
    packageFolders(['@weekend/grading']).concat('packages/class-grader', 'packages/runner'),
  );
  return cachedFingerprint;
}
