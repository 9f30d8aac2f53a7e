/** Tests that each child process starts with a Node.js that finds its libraries only through `LD_LIBRARY_PATH`. */
// @module-tag isolated

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { findStage, referenceFile } from '@weekend/workshop/stages';
import { expect, onTestFinished, test, vi } from 'vitest';
import { gradeTwice } from '../testing/same-results.ts';
import { cardsInProcesses } from './interview/card-sandbox.ts';

const stage = findStage('election');
const file = referenceFile(stage);

/** Replaces Node.js by a script that fails without the library path, or if it gets another variable of the user. */
function useNodeWithLibraries(): void {
  const { execPath, env } = process;
  const folder = temporaryFolder();
  const libraries = env.LD_LIBRARY_PATH || folder;
  const script = `#!/bin/sh\n[ "$LD_LIBRARY_PATH" = '${libraries}' ] && [ -z "$SECRET" ] && exec '${execPath}' "$@"`;
  writeFileSync(join(folder, 'node'), script, { mode: 0o755 });

  vi.stubEnv('LD_LIBRARY_PATH', libraries).stubEnv('SECRET', 'token');
  process.execPath = join(folder, 'node');
  onTestFinished(() => {
    process.execPath = execPath;
    vi.unstubAllEnvs();
  });
}

test('both graders pass the reference', async () => {
  useNodeWithLibraries();
  const expected = { 'newer-term': true };
  expect(await gradeTwice(stage, file, { milestone: 'newer-term' })).toEqual({ atHome: expected, inClass: expected });
});

test('the search for the cards of an interview runs', async () => {
  useNodeWithLibraries();
  const job = { stage: stage.name, file, imports: stage.imports, seed: 1, count: 1, language: 'en' } as const;
  expect(await cardsInProcesses(job, new AbortController().signal)).toContain('"decidingMove"');
});
