/** Always saves the whole log. It keeps its points, and only this optional milestone reports it. */
export { logReplication } from '../../variants/saves-its-whole-log.ts';
