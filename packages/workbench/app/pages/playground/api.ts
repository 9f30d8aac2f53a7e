/** The playground's requests to the server, one function per endpoint. */
import type { CodeVersions as Code } from '../../../server/code/code-versions.ts';
import { getJson, listen } from '../server.ts';

export type { Code };

export const fetchCode = (): Promise<Code> => getJson<Code>('/api/code');

/**
 * Calls `listener` with the current code, and again after each saved change. Returns a function that removes the
 * listener.
 */
export const onCodeChange = (listener: (code: Code) => void): (() => void) =>
  listen<{ code: Code }>('/api/events', { code: listener });
