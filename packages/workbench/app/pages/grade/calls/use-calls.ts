/** Loads all calls of the shown failure with their values, when the student asks for them. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { StageCard, WireCalls, WireResult } from '../../../../server/http-types.ts';
import { getJson, isAnswer, post } from '../../server.ts';
import { shown } from '../grades.ts';

/** `changed`: the files are no longer the graded ones. `failed`: the failure did not repeat, or the request failed. */
export type CallsState =
  { kind: 'closed' | 'loading' | 'changed' } | { kind: 'failed'; message: string } | ({ kind: 'loaded' } & WireCalls);

export interface Calls {
  state: CallsState;
  hasGradedFiles(): Promise<boolean>;
  /** Loads the calls when this grade has ended. */
  request(grade: 'current' | 'next'): void;
}

export function useCalls(card: StageCard, result: WireResult | undefined): Calls {
  const { failure, filesHash = card.filesHash } = result ?? {};
  const { run = 0, running = false } = shown.value[card.stage] ?? {};
  const requestedRun = useSignal(Number.POSITIVE_INFINITY);
  const latest = useSignal<{ failure: unknown; state: CallsState } | undefined>(undefined);
  const isRequested = run >= requestedRun.value;

  const hasGradedFiles = async (): Promise<boolean> =>
    (await getJson<StageCard[]>('/api/stages')).find(({ stage }) => stage === card.stage)?.filesHash === filesHash;

  async function load(question: object): Promise<CallsState> {
    const response = (await hasGradedFiles()) && (await post<WireCalls>('/api/calls', question));
    if (!response || !(await hasGradedFiles())) return { kind: 'changed' };
    return isAnswer(response) ? { kind: 'failed', message: response.message } : { kind: 'loaded', ...response };
  }

  useEffect(() => {
    if (!isRequested || running) return;
    requestedRun.value = Number.POSITIVE_INFINITY;
    if (!failure?.callsQuestion) return;
    latest.value = { failure, state: { kind: 'loading' } };
    void load(failure.callsQuestion)
      .catch(({ message }: Error): CallsState => ({ kind: 'failed', message }))
      .then((state) => latest.value?.failure === failure && (latest.value = { failure, state }));
  }, [isRequested, running]);

  const own = latest.value?.failure === failure ? latest.value?.state : undefined;
  return {
    state: isRequested ? { kind: 'loading' } : (own ?? { kind: 'closed' }),
    hasGradedFiles,
    request: (grade) => void (requestedRun.value = grade === 'next' ? run + 1 : run),
  };
}
