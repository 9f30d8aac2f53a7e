/** Loads data from the server for a component. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { getJson } from '../server.ts';
import { trouble } from './grades.ts';

/** Returns the latest response. Loads it again when `path` or `version` changes. */
export function useJson<Data>(path: string, version?: unknown): Data | undefined {
  const data = useSignal<Data | undefined>(undefined);
  useEffect(() => {
    let isCurrent = true;
    getJson<Data>(path).then(
      (loaded) => {
        if (isCurrent) data.value = loaded;
      },
      (error: unknown) => {
        trouble.value = String(error);
      },
    );
    return () => {
      isCurrent = false;
    };
  }, [path, version]);
  return data.value;
}
