/** Runs `weekend site`: writes the course as a static site. */
import { resolve } from 'node:path';
import { t } from '@weekend/messages/t';
import { hasSealedFiles } from '@weekend/sealed/file';
import { UserError } from '@weekend/system/errors';
import { type ExitCode, exitCodes } from '@weekend/system/exit-codes';
import { print } from '@weekend/system/terminal/output';
import { formatCourse, loadCourse } from '@weekend/workshop/marks/course';
import { viewNewLearner } from '@weekend/workshop/workspace/learner-store';
import { checkStubs } from '../check-stubs.ts';
import { createWorkbenchBackend, listCards } from '../workbench/workbench-backend.ts';

export async function site(path: string): Promise<ExitCode> {
  // A student's folder contains neither the site's sources nor its libraries.
  if (hasSealedFiles) throw new UserError(t('site-needs-repository'));
  const { writeSite } = await import('@weekend/workbench/site');
  const { checkTracked } = await import('../student-folder/hand-out.ts');
  const folder = resolve(path);
  const course = await loadCourse();
  checkStubs();
  checkTracked(['docs/book/*/*.md', 'solutions/*/mutants/**/*.ts']);
  await writeSite(folder, { ...createWorkbenchBackend(course), stages: () => listCards(viewNewLearner(), course) });
  print(formatCourse(course));
  print(t('site-written', { folder }));
  return exitCodes.passed;
}
