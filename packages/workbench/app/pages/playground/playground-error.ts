/** The reasons why a run cannot be shown. */
import type { CodeVersions } from '../../../server/code/code-versions.ts';
import type { Answer, NotLoadedWhy, Upcoming } from './worker/messages.ts';
import type { WorkerTimeout } from './worker/worker-host.ts';

export type PlaygroundError =
  /** A handler did not return. */
  | { kind: 'hung'; index: number; what: Upcoming }
  /** A file did not finish loading. */
  | { kind: 'hung-at-load'; stage: string; who: string }
  /** A file could not be loaded. */
  | {
      kind: 'not-loaded';
      stage: string;
      who: string;
      why: NotLoadedWhy | { kind: 'with-place'; message: string; encoded: string | undefined; place: string };
    }
  /** An internal error. */
  | { kind: 'internal-error'; message: string };

export function timeoutError({ index, what, loading }: WorkerTimeout): PlaygroundError {
  if (loading === undefined) return { kind: 'hung', index, what };
  const [who = '', stage = ''] = loading.split(' ');
  return { kind: 'hung-at-load', stage, who };
}

export function toPlaygroundError(
  answer: Extract<Answer, { kind: 'not-loaded' | 'internal-error' }>,
  code: CodeVersions | undefined,
): PlaygroundError {
  if (answer.kind === 'internal-error') return answer;
  const [who = '', stage = ''] = answer.key.split(' ');
  const known = who === 'mine' ? code?.troubles.find((each) => each.stage === stage) : undefined;
  if (!known) return { kind: 'not-loaded', stage, who, why: answer.why };
  const { message, encoded, file, line, column } = known;
  return {
    kind: 'not-loaded',
    stage,
    who,
    why: { kind: 'with-place', message, encoded, place: `${file}:${line}:${column}` },
  };
}
