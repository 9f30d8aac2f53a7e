/** Simulated cells: machines that fill up with tasks, and the smallest cell that is enough for them. */
export { compactCell } from './compact-cell.ts';
export { type Cell, drawCell } from './generated-cell.ts';
export { emptyMachine, type Packing, pack } from './pack.ts';
export { takeRandom } from './policies.ts';
