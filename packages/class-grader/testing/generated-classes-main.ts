/** Checks many generated classes: `node packages/class-grader/testing/generated-classes-main.ts [CLASSES] [SEED]`. */
import { checkClasses } from './generated/property.ts';

const [count = 2_000, seed = 1] = process.argv.slice(2).map(Number);
await checkClasses(count, seed);
console.log(`${count} classes of seed ${seed} are right.`);
