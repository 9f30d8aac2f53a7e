/**
 * Calculates the positions of the bars in a diagram. The bars show the order of events, not the exact times: each bar is as long as
 * its label needs, and all events keep their order.
 */
import { deadline, type History, type Operation } from '../history.ts';

export interface Bar {
  readonly index: number;
  readonly x: number;
  readonly y: number;
  /** If the outcome of the operation is unknown, the bar has no end and is as wide as its label. */
  readonly width: number;
  readonly kind: 'ok' | 'info' | 'fail';
  readonly label: string;
}

export interface Layout {
  readonly bars: readonly Bar[];
  /** The names of the processes, one per row. */
  readonly names: readonly string[];
  readonly width: number;
  readonly height: number;
}

export const rowHeight = 40;
export const barHeight = 22;
const left = 96;
const gap = 14;
const letter = 7.4;
const longest = 28;

/** Calculates the positions of the operations `shown`, which are sorted by call. */
export function layOut(
  history: History<unknown, unknown>,
  shown: readonly number[],
  describe: (index: number) => string,
): Layout {
  const operationAt = (index: number): Operation<unknown, unknown> => history[index] as Operation<unknown, unknown>;
  const labels = new Map(shown.map((index) => [index, shortened(describe(index))]));
  const names = [...new Set(shown.map((index) => `process ${operationAt(index).process}`))];
  const starts = new Map<number, number>();
  const ends = new Map<number, number>();
  /** For each process: the x position up to which its row is filled. */
  const written = new Map<number | string, number>();
  let x = left;
  for (const { index, isEnd } of eventsOf(shown, operationAt)) {
    const { process } = operationAt(index);
    x = isEnd ? Math.max(x + gap, ends.get(index) as number) : Math.max(x + gap, (written.get(process) ?? 0) + 4);
    if (!isEnd) starts.set(index, x);
    ends.set(index, isEnd ? x : endOf(x, labels.get(index) as string));
    written.set(process, ends.get(index) as number);
  }
  const width = Math.ceil(Math.max(x, ...written.values()) + 24);
  const bars = shown.map((index): Bar => {
    const start = starts.get(index) as number;
    const row = names.indexOf(`process ${operationAt(index).process}`);
    return {
      index,
      x: start,
      y: row * rowHeight + (rowHeight - barHeight) / 2,
      width: (ends.get(index) as number) - start,
      kind: operationAt(index).completion.kind,
      label: labels.get(index) as string,
    };
  });
  return { bars, names, width, height: names.length * rowHeight };
}

const endOf = (start: number, label: string): number => Math.ceil(start + label.length * letter + 12);

/**
 * Returns calls and completions in the order of time. Calls come first at equal times, because such operations overlap.
 */
function eventsOf(
  shown: readonly number[],
  operationAt: (index: number) => Operation<unknown, unknown>,
): { index: number; isEnd: boolean }[] {
  const events = shown.flatMap((index) => [
    { index, isEnd: false, time: operationAt(index).call },
    { index, isEnd: true, time: deadline(operationAt(index)) },
  ]);
  return events
    .filter(({ time }) => time !== Number.POSITIVE_INFINITY)
    .sort((a, b) => a.time - b.time || Number(a.isEnd) - Number(b.isEnd));
}

function shortened(label: string): string {
  return label.length <= longest ? label : `${label.slice(0, longest / 2)}…${label.slice(-longest / 2 + 1)}`;
}
