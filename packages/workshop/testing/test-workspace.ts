/** Temporary student files for tests. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stages } from '../src/stages.ts';
import type { WorkspacePaths } from '../src/workspace/workspace-paths.ts';
import { temporaryFolder } from './submissions.ts';

export const freshText = 'export const election = {};\n';

/** Creates a temporary workspace with the original stubs. */
export function createTestWorkspace(): WorkspacePaths {
  const folder = temporaryFolder();
  const workspace: WorkspacePaths = {
    home: join(folder, '.weekend'),
    studentFile: ({ name }) => join(folder, 'mine', name, `${name}.ts`),
    originalStub: () => freshText,
    reference: ({ name }) => join(folder, 'reference', `${name}.ts`),
  };
  for (const stage of stages) {
    for (const file of [workspace.studentFile(stage), workspace.reference(stage)]) {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, freshText);
    }
  }
  return workspace;
}
