/** Runs `weekend site`: writes the course as a static site. */
import { resolve } from 'node:path';
import { t } from '@weekend/messages/t';
import { hasSealedFiles } from '@weekend/sealed/file';
import { UserError } from '@weekend/system/errors';
import { type ExitCode, exitCodes } from '@weekend/system/exit-codes';
import { root } from '@weekend/system/paths';
import { print } from '@weekend/system/terminal/output';
import { findPublicFiles, requirePublic } from '@weekend/workshop/files/public-files';
import { formatCourse, loadCourse } from '@weekend/workshop/marks/course';
import { viewNewStudent } from '@weekend/workshop/workspace/student-store';
import { checkStubs } from '../check-stubs.ts';
import { createWorkbenchBackend, listCards } from '../workbench/workbench-backend.ts';

export async function site(path: string): Promise<ExitCode> {
  // A student's folder contains neither the site's sources nor its libraries.
  if (hasSealedFiles) throw new UserError(t('site-needs-repository'));
  const { writeSite } = await import('@weekend/workbench/site');
  const { listRequiredFiles } = await import('../student-folder/required-files.ts');
  const folder = resolve(path);
  const course = await loadCourse();
  checkStubs();
  requirePublic(listRequiredFiles(['docs/book/*/*.md', 'solutions/*/mutants/**/*.ts']), findPublicFiles(root));
  await writeSite(folder, { ...createWorkbenchBackend(course), stages: () => listCards(viewNewStudent(), course) });
  print(formatCourse(course));
  print(t('readers-of-site'));
  print(t('site-written', { folder }));
  return exitCodes.passed;
}
