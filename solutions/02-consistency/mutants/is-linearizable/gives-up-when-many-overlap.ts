/** Returns 'unknown' if more than five operations run at the same time, even for a short history. */
import type { Consistency } from '@weekend/consistency';
import { consistency as reference } from '../../consistency.ts';

export const consistency: Consistency = {
  ...reference,

  isLinearizable(history) {
    const runningAt = (time: number) =>
      history.filter(({ call, completion }) => call <= time && completion.kind === 'ok' && time <= completion.at);
    return history.some(({ call }) => runningAt(call).length > 5) ? 'unknown' : reference.isLinearizable(history);
  },
};
