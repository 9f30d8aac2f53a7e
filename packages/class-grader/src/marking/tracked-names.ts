/** Warns about students' names in a course file that Git tracks, because each clone gets this file. */
import { spawnSync } from 'node:child_process';
import { basename, dirname } from 'node:path';
import { t } from '@weekend/messages/t';
import { type Course, loadCourse } from '@weekend/workshop/marks/course';

/** Checks the rules of this run, and also the usual `course.yaml` if `--course` has replaced it. */
export async function describeTrackedNames(rules: Course | undefined): Promise<string[]> {
  // A mistake in a file that this run does not use must not stop the run.
  const usual = await loadCourse().catch(() => undefined);
  const files = [rules, usual].flatMap((each) => (each?.extensions.length || each?.overrides.length ? each.file : []));
  return [...new Set(files)].filter(isTracked).map((file) => t('course-tracked-names', { file }));
}

const isTracked = (file: string): boolean =>
  spawnSync('git', ['ls-files', '--error-unmatch', '--', basename(file)], { cwd: dirname(file) }).status === 0;
