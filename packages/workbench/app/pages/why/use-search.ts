/** Starts the search of `why` for the student's current file, and ends it when the component disappears. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { getJson } from '../server.ts';
import type { WhyAnswer, WhyJob } from './worker.ts';

export type Search = 'searching' | 'timed-out' | { error: string } | WhyAnswer;

/** In milliseconds. The search needs a few seconds. */
const timeout = 60_000;

export function useSearch(stage: string, step: number, milestone: string, mistake: WhyJob['mistake']): Search {
  const search = useSignal<Search>('searching');
  useEffect(() => {
    search.value = 'searching';
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name: 'why' });
    const timer = setTimeout(() => end('timed-out'), timeout);
    let isOver = false;
    function end(result: Search): void {
      if (!isOver) search.value = result;
      isOver = true;
      clearTimeout(timer);
      worker.terminate();
    }
    worker.addEventListener('message', ({ data }: MessageEvent<Search>) => end(data));
    worker.addEventListener('error', ({ message }) => end({ error: message ?? 'worker.js' }));
    Promise.all([
      getJson<WhyJob['code']>('/api/code'),
      getJson<WhyJob['instrumented']>(`/api/instrumented/${stage}`),
    ]).then(
      ([code, instrumented]) => worker.postMessage({ stage, step, milestone, mistake, code, instrumented }),
      ({ message }: Error) => end({ error: message }),
    );
    return () => end('searching');
  }, [stage, milestone, mistake?.id]);
  return search.value;
}
