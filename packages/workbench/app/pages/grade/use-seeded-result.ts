/** Repeats the failure that a link from the terminal names. It belongs to the address, so no grade replaces it. */
import { useEffect, useState } from 'preact/hooks';
import type { WireFailure, WireResult } from '../../../server/http-types.ts';
import { language } from '../../messages/words.ts';
import { getJson } from '../server.ts';
import { gradeNow } from './grades.ts';

/** Returns the failure of the milestone `id` with this seed. Grades the file if it no longer fails with the seed. */
export function useSeededResult(stage: string, id: string, seed: string | null): WireResult | undefined {
  const [results, setResults] = useState<Record<string, WireResult | undefined>>({});
  const story = `${stage}.${id}.${seed}`;
  const store = (result?: WireResult): void => setResults((all) => ({ ...all, [story]: result }));
  useEffect(() => {
    if (!seed) return;
    store(undefined);
    getJson<WireFailure & { title: string }>(`/api/story/${encodeURIComponent(story)}`).then(
      (failure) => store({ id, title: failure.title, passed: false, points: 1, ms: 0, failure }),
      () => gradeNow(stage),
    );
  }, [story, language.value]);
  return results[story];
}
