/** Is correct, but a new entry waits for the next heartbeat. */
export { ownRaft } from '../../variants/forwards-at-the-limits.ts';
