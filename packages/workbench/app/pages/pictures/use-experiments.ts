/** Runs experiments in a new worker whenever the code of the stage changes. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { PictureName, PictureRequest, PictureResult } from './experiments.ts';

type Results = Partial<Record<PictureName, PictureResult>>;

/** The maximum time for one experiment, in milliseconds. A correct file needs a few seconds. */
const timeout = 30_000;

export function useExperiments({ stage, url, names }: PictureRequest): Results {
  const results = useSignal<Results>({});
  useEffect(() => {
    results.value = {};
    if (url === '') return undefined;
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name: 'pictures' });
    const stop = (): void => {
      worker.terminate();
      results.value = { ...Object.fromEntries(names.map((name) => [name, { kind: 'timed-out' }])), ...results.value };
    };
    let timer = setTimeout(stop, timeout);
    worker.addEventListener('message', ({ data }: MessageEvent<Results>) => {
      results.value = { ...results.value, ...data };
      clearTimeout(timer);
      timer = setTimeout(stop, timeout);
    });
    worker.postMessage({ stage, url, names });
    return () => {
      clearTimeout(timer);
      worker.terminate();
    };
  }, [stage, url, names]);
  return results.value;
}
