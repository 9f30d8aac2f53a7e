/** Runs `npm run mutants:provided`: checks that the quick tests fail for each harmful mistake in the provided code. */
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Edit } from '../edited-file.ts';
import { generateMutants } from '../mutate.ts';
import { compareSurvivors, inPackages, type ProvidedFile, providedFiles } from './files.ts';
import type { Batch } from './mutants.suite.ts';

const usage = `Usage: npm run mutants:provided -- [PART OF A PATH]…

Runs mutants of the files in packages/tools/src/mutation-tests/provided/provided.yaml against the tests that it names. A file runs again only if it or
one of its tests has changed. Exit code 0 if each survivor is listed there as harmless, otherwise 1.`;

const root = inPackages('..');
const resultFolder = join(root, '.results', 'provided-mutants');

/** A process keeps the modules of all its mutants in memory. */
const batchSize = 150;
const noEdit: Edit = { start: 0, end: 0, text: '' };

const parts = process.argv.slice(2);
const chosen = Object.entries(providedFiles).filter(
  ([file]) => parts.length === 0 || parts.some((part) => file.includes(part)),
);
if (chosen.length === 0) {
  console.log(usage);
  process.exit(parts.includes('--help') ? 0 : 2);
}
mkdirSync(resultFolder, { recursive: true });
for (const [file, provided] of chosen) if (!check(file, provided)) process.exitCode = 1;

function check(file: string, provided: ProvidedFile): boolean {
  const [path, tests] = [inPackages(file), provided.tests.map(inPackages)];
  const text = readFileSync(path, 'utf8');
  const mutants = generateMutants(path, text)
    .map((mutant) => ({ ...mutant, id: mutant.id.replace(/^.*? · /, '') }))
    .filter(({ id }) => provided.only?.some((name) => id.startsWith(`${name} · `)) ?? true);
  const hasSurvived: boolean[] = [];
  for (let at = 0; at < mutants.length; at += batchSize)
    hasSurvived.push(
      ...runBatch(
        path,
        tests,
        mutants.slice(at, at + batchSize).map(({ edit }) => edit),
      ),
    );
  if (readFileSync(path, 'utf8') !== text)
    throw new Error(`Cannot test the mutants of ${file}: it has changed meanwhile`);
  const survivors = mutants.filter((_, i) => hasSurvived[i]);
  const { unexplained, stale } = compareSurvivors(
    survivors.map(({ id }) => id),
    provided,
  );
  const counts = `${mutants.length - survivors.length} killed, ${survivors.length - unexplained.length} harmless`;
  console.log(`${file}: ${mutants.length} mutants, ${counts}, ${unexplained.length} without a test or a reason`);
  for (const { id, line } of survivors) if (unexplained.includes(id)) console.log(`  line ${line}: ${id}`);
  for (const id of stale) console.log(`  listed, but no survivor: ${id}`);
  return unexplained.length + stale.length === 0;
}

/** Returns for each edit whether it has survived. Throws if the tests fail for the unchanged file, before or after the mutants. */
function runBatch(file: string, tests: readonly string[], edits: readonly Edit[]): boolean[] {
  const texts = [file, ...tests].map((path) => readFileSync(path, 'utf8'));
  const name = join(resultFolder, hash('sha1', JSON.stringify([texts, edits])));
  const batch: Batch = { file, tests, edits: [noEdit, ...edits, noEdit], resultFile: `${name}.json` };
  if (!existsSync(batch.resultFile)) {
    writeFileSync(`${name}.batch`, JSON.stringify(batch));
    const config = join(import.meta.dirname, 'vitest.config.ts');
    const env = { ...process.env, MUTANT_BATCH: `${name}.batch` };
    spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', '--config', config], {
      cwd: root,
      env,
      stdio: 'ignore',
    });
    rmSync(`${name}.batch`);
  }
  const results: boolean[] = existsSync(batch.resultFile) ? JSON.parse(readFileSync(batch.resultFile, 'utf8')) : [];
  if (results[0] && results.at(-1)) return results.slice(1, -1);
  rmSync(batch.resultFile, { force: true });
  throw new Error(
    `Cannot test the mutants of ${file}: its tests fail without a mutant, or a mutant has ended the process`,
  );
}
