/** Runs `npm run build`: builds the pages now. Otherwise, the workbench builds them when it starts. */
import { root } from '@weekend/system/paths';
import { pagesOf } from './dist.ts';

console.log(await pagesOf(root, console.log));
