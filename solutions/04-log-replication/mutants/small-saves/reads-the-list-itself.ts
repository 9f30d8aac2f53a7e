/** Changes the array directly and saves all of it. It keeps its points, and only this optional milestone reports it. */
export { logReplication } from '../../variants/reads-the-list-itself.ts';
