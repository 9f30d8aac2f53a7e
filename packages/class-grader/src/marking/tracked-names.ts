/** Warns about students' data that Git tracks or would add, because each clone of the course gets the committed files. */
import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { t } from '@weekend/messages/t';
import { root } from '@weekend/system/paths';
import { type Course, loadCourse } from '@weekend/workshop/marks/course';
import type { Plan } from './plan.ts';

export const listGitRisks = async (plan: Plan): Promise<string[]> => [
  ...(await describeTrackedNames(plan.rules)),
  ...describeUnreadRepositories(plan.rules),
  ...describeUnignoredClass(plan),
  ...describeUnignored([plan.settings.roster, plan.out]),
];

/** Checks the rules of this run, and also the usual `course.yaml` if `--course` has replaced it. */
async function describeTrackedNames(rules: Course | undefined): Promise<string[]> {
  // A mistake in a file that this run does not use must not stop the run.
  const usual = await loadCourse().catch(() => undefined);
  const files = [rules, usual].flatMap(filesWithNames);
  return [...new Set(files)].flatMap((file) =>
    isTracked(file) ? t('course-tracked-names', { file }) : describeUnignored([file]),
  );
}

/** Returns a warning for each file or folder that `git add -A` would take in the course's repository. Other repositories can be private. */
export const describeUnignored = (paths: readonly (string | undefined)[]): string[] =>
  paths.flatMap((path) => (path && wouldBeAdded(path) ? t('course-not-ignored', { path }) : []));

/** Without `--out`, a run looks for its results beside the submissions, so both folders must move together. */
const describeUnignoredClass = ({ folder, out, options }: Plan): string[] =>
  describeUnignored([folder]).flatMap((line) => (options.out ? line : [line, t('course-move-results', { out })]));

/** Returns a warning for each repository that Git refuses to read, because the other checks find nothing there. */
function describeUnreadRepositories(rules: Course | undefined): string[] {
  const env = { ...process.env, LC_ALL: 'C' };
  const reasons = [...new Set([root, ...filesWithNames(rules).map((file) => dirname(file))])].flatMap((cwd) => {
    const { status, stderr } = spawnSync('git', ['ls-files'], {
      cwd,
      env,
      encoding: 'utf8',
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    return status && !stderr.includes('not a git repository (or any') ? stderr.split('\n', 1) : [];
  });
  return [...new Set(reasons)].map((reason) => t('course-git-refused', { reason }));
}

const filesWithNames = (course: Course | undefined): string[] =>
  course ? [...course.extensions, ...course.overrides].map(({ file }) => file) : [];

function wouldBeAdded(path: string): boolean {
  const args = ['--literal-pathspecs', 'ls-files', '--cached', '--others', '--exclude-standard'];
  // Git lists nothing for a path outside the repository.
  return Boolean(spawnSync('git', [...args, '--', realpathSync(path)], { cwd: root, encoding: 'utf8' }).stdout);
}

export const isTracked = (file: string): boolean =>
  spawnSync('git', ['ls-files', '--error-unmatch', '--', basename(file)], { cwd: dirname(file) }).status === 0;
