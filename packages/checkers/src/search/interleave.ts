/**
 * Checks several parts of a history in turn, for example the operations of each key. Takes a few steps for each part.
 * As soon as one part is illegal, the history is illegal, so a large part does not delay this verdict.
 */

import type { Limit } from '../verdict.ts';
import type { Search } from './search.ts';

export type SearchEnd<T> =
  | { readonly kind: 'ok' | 'steps' | 'memory'; readonly steps: number }
  | { readonly kind: 'illegal'; readonly steps: number; readonly guilty: T };

const slice = 2048;

export function interleave<T extends { search: Search }>(searches: readonly T[], limit: Limit): SearchEnd<T> {
  let steps = 0;
  let running = searches;
  while (running.length > 0) {
    const unfinished: T[] = [];
    let bytes = bytesOf(running);
    for (const entry of running) {
      const { search } = entry;
      const [stepsBefore, bytesOfOthers] = [search.steps(), bytes - search.bytes()];
      const outcome = search.advance(Math.min(slice, limit.steps - steps), limit.bytes - bytesOfOthers);
      steps += search.steps() - stepsBefore;
      bytes = bytesOfOthers + search.bytes();
      if (outcome === 'illegal') return { kind: 'illegal', steps, guilty: entry };
      if (outcome === 'full') return { kind: 'memory', steps };
      if (outcome === 'more') unfinished.push(entry);
    }
    running = unfinished;
    if (running.length > 0 && steps >= limit.steps) return { kind: 'steps', steps };
  }
  return { kind: 'ok', steps };
}

function bytesOf(searches: readonly { search: Search }[]): number {
  return searches.reduce((sum, { search }) => sum + search.bytes(), 0);
}
