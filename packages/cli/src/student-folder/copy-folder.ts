/** Copies files of the course for students, without the mentor's files. */
import { cpSync, lstatSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { IsPublic } from '@weekend/workshop/files/public-files';
import { isInExercises, listCourseExercises } from './course-exercises.ts';

/** The mentor's guide, their own protocols such as Paxos, installed files, and the editor's settings with the path of their Node.js. */
const neverCopied = /^exercises\/own$|^[.]vscode\/settings[.]json$|\/(mentor|node_modules|[.][^/]+)$/;

export class CourseCopy {
  /** The paths of the files that were left out only because they may be private. */
  readonly leftOut: string[] = [];
  /** The paths of the files in `exercises` that were left out because they do not belong to the course. */
  readonly ownExercises: string[] = [];
  readonly #root: string;
  readonly #target: string;
  readonly #isPublic: IsPublic;
  readonly #exercises: ReadonlySet<string>;

  constructor(root: string, target: string, isPublic: IsPublic) {
    this.#root = root;
    this.#target = target;
    this.#isPublic = isPublic;
    this.#exercises = listCourseExercises(root);
  }

  /** Copies a file or a folder to the same path in the target. `isWanted` receives the paths below it. */
  add(top: string, isWanted = (path: string): boolean => !neverCopied.test(path)): void {
    const file = join(this.#root, top);
    // Copies file by file, so that not even the name of a private folder reaches the students.
    if (lstatSync(file).isDirectory())
      for (const path of readdirSync(file)
        .map((name) => `${top}/${name}`)
        .filter(isWanted))
        this.add(path, isWanted);
    else if (isInExercises(top) && !this.#exercises.has(top.normalize())) this.ownExercises.push(top);
    else if (this.#isPublic(top)) cpSync(file, join(this.#target, top));
    else this.leftOut.push(top);
  }
}
