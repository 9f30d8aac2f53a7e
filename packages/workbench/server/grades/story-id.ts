/** Reads the ids in requests for `/api/story`. */
import type { StoryQuestion } from '../backend.ts';

/**
 * Parses the id of a failed run, such as `election.one-vote-a-term.4711`: stage, milestone and seed. Every server can repeat
 * the run from it.
 */
export function parseStoryId(id: string): StoryQuestion | undefined {
  const [, stage, milestone, seed] = /^([a-z-]{1,40})\.([a-z0-9-]{1,80})\.(\d{1,15})$/.exec(id) ?? [];
  return stage && milestone && seed ? { stage, milestone, seed: Number(seed) } : undefined;
}
