import { writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { defaultRandomOptions } from '@weekend/grading';
import { afterAll, expect, test } from 'vitest';
import { editedFileUrl } from './edited-file.ts';
import { Pool } from './pool.ts';

const folder = await mkdtemp(join(tmpdir(), 'gauntlet-'));
const pool = new Pool(1);

afterAll(async () => {
  await pool.end();
  await rm(folder, { recursive: true });
});

function file(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

const job = (submission: string, once = false) => ({
  stage: 'election',
  submission,
  milestones: ['newer-term', 'majority'],
  randomOptions: { seed: 1, seeds: 1 },
  once,
});

const kinds = async (submission: string, once?: boolean): Promise<string[]> =>
  (await pool.run(job(submission, once))).map(({ outcome }) => outcome.kind);

test('a submission that ends its thread fails each milestone, and the next milestones still run', async () => {
  const leaves = file('leaves.ts', 'process.exit();');
  expect(await kinds(pathToFileURL(leaves).href)).toEqual(['ended', 'ended']);
  const throws = file('throws.ts', 'throw new Error("at load");');
  expect(await kinds(pathToFileURL(throws).href)).toEqual(['threw', 'threw']);
});

test('a timeout is an error of the run, unless the submission is known to block its thread', async () => {
  const blocks = { ...job(pathToFileURL(file('blocks.ts', 'for (;;);')).href), milestones: ['majority'] };
  const impatient = new Pool(1, 100);
  await expect(impatient.run(blocks)).rejects.toThrow('majority timed out after 100 ms');
  expect(await impatient.run({ ...blocks, neverReturnsIn: 'majority' })).toMatchObject([
    { outcome: { kind: 'ended' } },
  ]);
});

test('a thread that runs out of memory gives no verdict', async () => {
  const keeps = (megabytes: number) => `(globalThis.kept ??= []).push(
    Array.from({ length: ${megabytes} }, () => new Array(2 ** 17).fill(0.5))); throw new Error('loaded');`;
  const jobOf = (name: string, megabytes: number) => job(pathToFileURL(file(name, keeps(megabytes))).href, true);
  // Each of these files fits into a thread, but both together do not.
  for (const name of ['large-1.ts', 'large-2.ts'])
    expect(await pool.run(jobOf(name, 500))).toMatchObject([{ outcome: { kind: 'threw' } }]);
  const huge = jobOf('huge.ts', 2_000);
  await expect(pool.run(huge)).rejects.toThrow('newer-term ran out of memory in a new thread');
  expect(await pool.run({ ...huge, mayExhaustMemory: true })).toMatchObject([{ outcome: { kind: 'ended' } }]);
});

test('with `once`, a job stops after its first failure', async () => {
  const throws = file('throws-once.ts', 'throw new Error("at load");');
  expect(await kinds(pathToFileURL(throws).href, true)).toEqual(['threw']);
});

test('an edited file can import its neighbours, and its endless loops are stopped', async () => {
  const text =
    "import { say } from './neighbour.ts';\nexport const election = { onNewerTerm() { say('as it was'); } };\n";
  file('neighbour.ts', 'export function say(word: string): void { throw new Error(word); }');
  const entry = file('entry.ts', text);
  const start = text.indexOf("say('as");
  const said = async (instead: string) => {
    const edit = { start, end: text.indexOf('; }', start), text: instead };
    const [verdict] = await pool.run(job(editedFileUrl(entry, entry, edit)));
    return verdict && 'message' in verdict.outcome ? verdict.outcome.message : verdict;
  };
  expect(await said("say('as it was')")).toContain('as it was');
  expect(await said("say('otherwise')")).toContain('otherwise');
  expect(await said('for (;;);')).toContain('a loop without end');
});

test('a run with thousands of elections gets its report', { timeout: 400_000 }, async () => {
  const mutant = '../../../../solutions/03-election/mutants/majority/one-no-starts-another-election.ts';
  const [verdict] = await pool.run({
    ...job(new URL(mutant, import.meta.url).href),
    milestones: ['elects-and-stays'],
    randomOptions: { ...defaultRandomOptions, maxReportTurns: 0 },
  });
  expect(verdict?.outcome).toMatchObject({ kind: 'broken', broken: { mistake: { id: 'no-leader' } } });
});
