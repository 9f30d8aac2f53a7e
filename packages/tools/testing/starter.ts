/** Provides a student's folder to the tests. `npm test` builds it only once, in the folder that `WEEKEND_TEST_STARTER` names. */
import { cpSync, existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { writeStudentFolder } from '@weekend/cli/student-folder';

export async function copyStarter(folder: string): Promise<void> {
  const built = process.env.WEEKEND_TEST_STARTER;
  if (built === undefined) return writeStudentFolder(folder, () => {});
  if (!existsSync(built)) {
    // Builds in another folder first, because two tests can start at the same time.
    const draft = mkdtempSync(`${built}-`);
    await writeStudentFolder(draft, () => {});
    if (existsSync(built)) rmSync(draft, { recursive: true });
    else renameSync(draft, built);
  }
  cpSync(built, folder, { recursive: true });
}
