/** Draws a run as a lane diagram: each node has a lane, time runs downwards, and messages are arrows. */
export { type DrawOptions, drawLayout } from './draw.ts';
export { type Layout, type LayoutOptions, layOut } from './layout.ts';
export { lanesStyle } from './style.ts';
