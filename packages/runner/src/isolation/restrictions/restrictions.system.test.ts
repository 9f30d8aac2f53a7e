/** Tests that a thread has the same restrictions as the process. */
import { dirname, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { writeFileAtomic } from '@weekend/system/files/atomic-file';
import { election, referenceText, submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { inEnglish } from '../problem-text.ts';
import { toFileUrl, toModuleUrl } from './restrictions.ts';

/** Applies the restrictions in a thread, loads the submission, and returns its exports or the error message. */
function inThread(file: string): Promise<unknown> {
  const moduleUrl = toModuleUrl({ file, imports: election.imports });
  const code = `
    import { parentPort } from 'node:worker_threads';
    await import(${JSON.stringify(moduleUrl)});
    const loaded = await import(${JSON.stringify(toFileUrl(file))}).then((module) => Object.keys(module), (error) => error.message);
    parentPort.postMessage(loaded);`;
  const worker = new Worker(new URL(`data:text/javascript,${encodeURIComponent(code)}`));
  return new Promise((resolve, reject) => {
    worker.once('message', resolve).once('error', reject);
  });
}

test('a thread loads a submission outside the repository', async () => {
  expect(await inThread(submission(referenceText, 'wählen 1.ts'))).toEqual(['election']);
});

test('a submission in a thread cannot use Node’s modules and globals', async () => {
  expect(await inThread(submission("import 'node:fs';\n"))).toContain('imports "node:fs"');
  expect(await inThread(submission('process.exit(0);\n'))).toContain('a stage cannot use process.exit');
});

test.for([
  ['./lib', 'lib/index.ts', ' (write the whole name, "./lib/index.ts"). A stage'],
  ['./votes.js', 'votes.ts', ' (write the whole name, "./votes.ts")'],
  ['./raft.utils', 'raft.utils.mjs', ' (write the whole name, "./raft.utils.mjs")'],
  ['./lib', 'lib/votes.ts', '. Correct or delete this import.'],
] as const)(
  'the advice for the import %s beside %s names only a file that exists',
  async ([specifier, path, advice]) => {
    const file = submission(`import '${specifier}';`);
    writeFileAtomic(join(dirname(file), path), '');
    expect(inEnglish(String(await inThread(file)))).toContain(`which does not exist${advice}`);
  },
);
