/** Loads data from the server for a component. */
import { type Signal, signal, useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { getJson, isConnected } from './server.ts';

/** The error of the last request. Empty after a successful one. */
export const trouble: Signal<string> = signal('');

/** Returns the latest response. Loads it again when `path`, `version` or the connection changes. */
export function useJson<Data>(path: string, version?: unknown): Data | undefined {
  const data = useSignal<Data | undefined>(undefined);
  useEffect(() => {
    let isCurrent = true;
    getJson<Data>(path).then(
      (loaded) => {
        if (!isCurrent) return;
        data.value = loaded;
        trouble.value = '';
      },
      ({ message }: Error) => {
        if (isCurrent) trouble.value = message;
      },
    );
    return () => {
      isCurrent = false;
    };
  }, [path, version, isConnected.value]);
  return data.value;
}
