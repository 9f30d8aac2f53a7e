/**
 * Measures how often the lines of the first failure contain the fault of a generated mutant.
 * Usage: node packages/tools/bench/shown-lines.ts [MUTANTS_PER_STAGE] [SEED] [STAGE…]
 */
import { hash } from 'node:crypto';
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { CodeLine } from '@weekend/grading/code-lines';
import { generateMutants } from '@weekend/mutation-tests/mutate';
import { runSubmission } from '@weekend/runner/isolation/run';
import { findStages, referenceFile, type Stage } from '@weekend/workshop/stages';

const [count = '10', seed = '1', ...names] = process.argv.slice(2);
const folder = realpathSync(mkdtempSync(join(tmpdir(), 'weekend-lines-')));
process.on('exit', () => rmSync(folder, { recursive: true }));

const results: { isShown: boolean; lines: number }[] = [];
for (const stage of findStages(names, 'measure')) {
  const reference = referenceFile(stage);
  cpSync(dirname(reference), folder, {
    recursive: true,
    filter: (path) => !/(node_modules|mutants|variants)$/.test(path),
  });
  const [file, source] = [join(folder, `${stage.name}.ts`), readFileSync(reference, 'utf8')];
  const mutants = generateMutants(reference).sort((a, b) =>
    hash('sha1', seed + a.id).localeCompare(hash('sha1', seed + b.id)),
  );
  for (const { id, line: first, edit } of mutants.slice(0, Number(count))) {
    // An empty statement marks the place of a deleted one.
    writeFileSync(file, source.slice(0, edit.start) + (edit.text || ';') + source.slice(edit.end));
    const lines = await linesOfFirstFailure(stage, file);
    if (!lines) continue;
    const end = first + edit.text.split('\n').length;
    const isShown = lines.some((each) => each.file === file && each.line >= first && each.line < end);
    results.push({ isShown, lines: lines.length });
    console.log(`${isShown ? 'shown' : 'not shown'}, ${lines.length} lines: ${id}`);
  }
}
console.log({
  failingMutants: results.length,
  faultInShownLines: results.filter(({ isShown }) => isShown).length,
  medianLines: results.map(({ lines }) => lines).sort((a, b) => a - b)[results.length >> 1],
});

/** Returns undefined if the mutant passes, does not load, or has an endless loop. */
async function linesOfFirstFailure({ name, imports }: Stage, file: string): Promise<CodeLine[] | undefined> {
  const job = { stage: name, imports, file, lines: true, stopsAtFailure: true };
  const { proofs } = await runSubmission(job, { timeMs: 3000, heapMb: 512 });
  const failed = proofs.find(({ outcome }) => outcome.kind === 'broken' || outcome.kind === 'threw');
  return failed && ((failed.details?.blamed ?? failed.details?.executed?.[0])?.lines ?? []);
}
