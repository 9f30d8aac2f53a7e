/** Tests that a thread has the same restrictions as the process. */
import { Worker } from 'node:worker_threads';
import { election, referenceText, submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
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
