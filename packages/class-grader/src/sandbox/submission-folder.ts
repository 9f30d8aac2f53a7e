/** Creates the folder that a container can see: a copy of one submission, and the named pipes to the judge. */
import { execFile } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

export interface SubmissionFolder {
  path: string;
  /** The pipe that the container reads. */
  questions: string;
  /** The pipe that the container writes. */
  answers: string;
  remove(): void;
}

/** Creates the folder below `scratch`. Other users of this machine cannot open it. */
export async function submissionFolder(file: string, scratch: string): Promise<SubmissionFolder> {
  mkdirSync(scratch, { recursive: true });
  const outer = mkdtempSync(join(scratch, 'submission-'));
  const remove = () => rmSync(outer, { recursive: true, force: true });
  try {
    const path = join(outer, 'submission');
    cpSync(dirname(file), path, { recursive: true });
    // The container's user must be able to read the copy, whatever the mentor's umask is.
    for (const name of ['', ...readdirSync(path, { recursive: true, encoding: 'utf8' })])
      chmodSync(join(path, name), 0o755);
    const [questions, answers] = [join(path, 'questions'), join(path, 'answers')];
    await promisify(execFile)('mkfifo', [questions, answers]);
    // The container runs as another user, which must be able to open the pipes.
    chmodSync(questions, 0o644);
    chmodSync(answers, 0o622);
    return { path, questions, answers, remove };
  } catch (error) {
    remove();
    throw error;
  }
}
