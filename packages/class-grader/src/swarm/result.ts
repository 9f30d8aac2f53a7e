/**
 * Writes the result of a swarm job as the last line of the container's log. When a log grows too long, Docker deletes its
 * beginning, so the result is one compressed line. Only the judge can write to this log.
 */
import { gunzipSync, gzipSync } from 'node:zlib';

export const packResult = (run: unknown): string => gzipSync(JSON.stringify(run)).toString('base64');

/** Returns the document in the last printed line, or `undefined` if it is incomplete. */
export function unpackResult(printed: string): string | undefined {
  const line = printed.trim().split('\n').at(-1) ?? '';
  try {
    return gunzipSync(Buffer.from(line, 'base64'), { maxOutputLength: maxResultBytes }).toString('utf8');
  } catch {
    return undefined;
  }
}

/** Returns the line that a job prints when a milestone begins. */
export const packMilestone = (id: string): string => `milestone ${id}\n`;

/** Returns the id of the running milestone, if the last printed line names one. */
export const unpackMilestone = (printed: string): string | undefined => /(?:^|\n)milestone (.+)\n$/.exec(printed)?.[1];

/** The maximum size of a result in bytes. The results of all stages are smaller. */
const maxResultBytes = 256 * 2 ** 20;
