/** Checks many generated terms: `node packages/class-grader/testing/generated-terms-main.ts [TERMS] [SEED]`. */
import { checkTerms } from './generated/property.ts';

const [numRuns = 2_000, seed = 1] = process.argv.slice(2).map(Number);
await checkTerms({ numRuns, seed });
console.log(`${numRuns} terms of seed ${seed} are right.`);
