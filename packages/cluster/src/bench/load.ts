/**
 * Generates a closed-loop load: a fixed number of requests is always in progress, and each response starts the next request.
 */

export interface Load {
  inFlight: number;
  /** The duration of the measurement, and of the warm-up before it, in milliseconds. */
  measured: number;
  warmUp: number;
  sendRequest(turn: number): Promise<unknown>;
}

export interface Rate {
  perSecond: number;
  /** Response times in milliseconds: the median and the 99th percentile. */
  p50: number;
  p99: number;
}

export async function measureRate({ inFlight, measured, warmUp, sendRequest }: Load): Promise<Rate> {
  const durations: number[] = [];
  let turn = 0;
  const startTime = performance.now() + warmUp;
  const end = startTime + measured;
  const sendRequests = async (): Promise<void> => {
    for (let sent = performance.now(); sent < end;) {
      await sendRequest(turn++);
      const finishedAt = performance.now();
      if (finishedAt >= startTime && finishedAt < end) durations.push(finishedAt - sent);
      sent = finishedAt;
    }
  };
  await Promise.all(Array.from({ length: inFlight }, sendRequests));
  return rateOf(durations, measured);
}

/** Measures a fixed number of requests, without a warm-up. */
export async function measureCount(count: number, inFlight: number, sendRequest: Load['sendRequest']): Promise<Rate> {
  const durations: number[] = [];
  let turn = 0;
  const startTime = performance.now();
  const sendRequests = async (): Promise<void> => {
    while (turn < count) {
      const sent = performance.now();
      await sendRequest(turn++);
      durations.push(performance.now() - sent);
    }
  };
  await Promise.all(Array.from({ length: inFlight }, sendRequests));
  return rateOf(durations, performance.now() - startTime);
}

function rateOf(durations: readonly number[], measured: number): Rate {
  const sorted = Float64Array.from(durations).sort();
  return { perSecond: sorted.length / (measured / 1000), p50: quantile(sorted, 0.5), p99: quantile(sorted, 0.99) };
}

/** Returns a quantile: with a `share` of 0.99, the value that 99% of all values do not exceed. Returns NaN if `sorted` is empty. */
export function quantile(sorted: ArrayLike<number>, share: number): number {
  return sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)] ?? Number.NaN;
}
