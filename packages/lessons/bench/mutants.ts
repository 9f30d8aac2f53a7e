/**
 * Usage: node packages/lessons/bench/mutants.ts [PATTERN]. Searches for harm in each mutant of stages 03 to 05 that breaks a rule
 * for safety, and in each variant. Exits with 1 if it finds harm for a variant.
 */
import { fileURLToPath } from 'node:url';
import { listFolder } from '@weekend/grading/list-folder';
import { defaultRandomOptions, runMilestoneSafely } from '@weekend/grading/milestones';
import { findMutants } from '@weekend/grading/mutants';
import type { Handlers } from '@weekend/grading/stages';
import { loadSuite } from '@weekend/grading/suites';
import { formatMoves } from '../src/game/moves.ts';
import { type RaftStage, raftStages, withHandlers } from '../src/game/stages.ts';
import { defaultCalls, findHarm } from '../src/search/search.ts';
import type { Found } from '../src/search/shorten.ts';
import { purposeOf } from '../src/why/purpose.ts';
import { loadHandlers, references, solutionUrl } from '../testing/solutions.ts';

/** The mutants that behave like the reference in every run of the search's size. */
const tooLarge = {
  'more than five nodes': `knows-only-its-last-voter knows-only-small-clusters remembers-two-voters half-of-eight-is-a-majority
    three-are-always-enough four-confirm-any-cluster three-confirm-any-cluster knows-only-who-answered-last`,
  'long logs': `packs-term-and-length-into-one-number compares-a-thousand-entries-of-a-message compares-only-the-last-hundred
    stores-a-hundred-entries-of-a-message counts-uncommitted-for-ever refuses-a-hundred-uncommitted-commands
    forgets-terms-long-committed cas-has-eight-bits remembers-a-hundred-sessions`,
};

const pattern = new RegExp(process.argv[2] ?? '');
const skipped = Object.values(tooLarge).join(' ').split(/\s+/);
const lengths: (number | undefined)[] = [];
let accused = 0;

async function search(stage: RaftStage, path: string): Promise<Found | undefined> {
  const { found } = findHarm(withHandlers(references, stage, await loadHandlers(stage, path)), {
    stage,
    calls: defaultCalls,
  });
  console.log(`${stage}/${path}: ${found ? `${found.harm.kind}, ${formatMoves(found.moves)}` : 'no harm found'}`);
  return found;
}

for (const stage of raftStages) {
  const suite = await loadSuite(stage);
  for (const { name, milestone } of findMutants(fileURLToPath(solutionUrl(stage, '.')))) {
    const path = `mutants/${milestone}/${name}.ts`;
    const test = suite.milestones.find(({ id }) => id === milestone);
    if (!test || !pattern.test(`${stage}/${path}`) || skipped.includes(name)) continue;
    const outcome = await runMilestoneSafely(test, (await loadHandlers(stage, path)) as Handlers, defaultRandomOptions);
    if (outcome.kind !== 'broken' || purposeOf(stage, milestone, outcome.broken.mistake) !== 'safety') continue;
    lengths.push((await search(stage, path))?.moves.length);
  }
  for (const name of listFolder(solutionUrl(stage, 'variants')))
    if (pattern.test(`${stage}/variants/${name}`) && (await search(stage, `variants/${name}`))) accused += 1;
}

const found = lengths.filter((length) => length !== undefined).sort((a, b) => a - b);
console.log(`Harm for ${found.length} of ${lengths.length} mutants. Median: ${found[found.length >> 1]} moves.`);
console.log(`Harm for ${accused} variants.`);
process.exitCode = accused > 0 ? 1 : 0;
