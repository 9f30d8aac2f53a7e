/** Grades a file of `solutions` in Node.js and on the static site. */
import { readFileSync } from 'node:fs';
import { gradeSubmission } from '@weekend/runner/grade/grade-submission';
import { displayPath } from '@weekend/system/paths';
import type { Grade } from '@weekend/workshop/grade';
import { referenceFile, type Stage, stubFile } from '@weekend/workshop/stages';
import { dirname, join, relative } from 'pathe';
import type { Page } from 'playwright-core';
import type { GradeEvent, WireGrade } from '../../server/http-types.ts';

/** A file to grade. Without `milestone`, all milestones run. */
export interface Submission {
  stage: Stage;
  file: string;
  milestone?: string;
}

export const verdictsInNode = (submission: Submission): Promise<string[]> =>
  gradeSubmission({ ...submission, lines: false }).then(formatVerdicts);

/** `page` shows the site. */
export const verdictsInPage = (page: Page, { stage, file, milestone }: Submission): Promise<string[]> =>
  gradeInPage(page, stage.name, asStudentFiles(stage, file), milestone).then(formatVerdicts);

/** Returns one line per milestone. Only a broken rule is named, because other messages contain paths, which differ. */
const formatVerdicts = ({ milestones }: Grade | WireGrade): string[] =>
  milestones.map(
    ({ id, failure }) => `${id}: ${failure?.kind ?? 'passed'}${failure?.kind === 'broken' ? ` (${failure.rule})` : ''}`,
  );

/** Returns the file and its imports as helper files, and a stage file that exports them. */
function asStudentFiles(stage: Stage, file: string): Record<string, string> {
  const stub = displayPath(stubFile(stage));
  const nameOf = (path: string): string => `./copy/${relative(dirname(referenceFile(stage)), path)}`;
  const files = { [stub]: `export * from '${nameOf(file)}';` };
  const paths = new Set([file]);
  for (const path of paths) {
    const text = readFileSync(path, 'utf8');
    files[join(dirname(stub), nameOf(path))] = text;
    for (const [, specifier = ''] of text.matchAll(/from '(\..+)'/g)) paths.add(join(dirname(path), specifier));
  }
  return files;
}

/** Replaces the stored work by these files, and grades a stage. */
export const gradeInPage = (
  page: Page,
  stage: string,
  files: Record<string, string>,
  milestone?: string,
): Promise<WireGrade> =>
  page.evaluate(
    (request) => {
      localStorage.clear();
      for (const [path, text] of Object.entries(request.files)) localStorage.setItem(`raft-weekend:${path}`, text);
      dispatchEvent(new Event('storage'));
      // The page always grades all milestones and records lines, so this changes the job on its way to the worker.
      const { postMessage } = Worker.prototype;
      Worker.prototype.postMessage = function (message, transfer) {
        if (message.job) Object.assign(message.job, { milestone: request.milestone, lines: false });
        Reflect.apply(postMessage, this, [message, transfer]);
      };
      return new Promise<WireGrade>((resolve, reject) => {
        new EventSource('/api/events').addEventListener('grade', ({ data }) => {
          const event: GradeEvent = JSON.parse(data);
          if (event.kind === 'graded') resolve(event.grade);
          if (event.kind === 'could-not') reject(new Error(event.message));
        });
        fetch(`/api/grade/${request.stage}`, { method: 'POST' }).catch(reject);
      }).finally(() => Object.assign(Worker.prototype, { postMessage }));
    },
    { stage, files, milestone },
  );
