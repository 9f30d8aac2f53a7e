/** Merges the logs of several nodes, without keeping them in memory. */
import { isDated } from '../wait-for-nodes.ts';

/** The number of characters after which lines are passed on. Printing each line by itself is slow. */
const batchSize = 65_536;

/** Returns batches of complete lines, sorted by the time at their start. A line without a time stays below the line before it. */
export async function* mergeLogs(logs: readonly AsyncIterable<string>[]): AsyncGenerator<string> {
  const sources = logs.map(splitLines);
  const heads = await Promise.all(sources.map(async (source) => (await source.next()).value));
  let batch = '';
  for (let first = findEarliest(heads); first >= 0; first = findEarliest(heads)) {
    batch += `${heads[first]?.text}\n`;
    heads[first] = (await sources[first]?.next())?.value;
    if (batch.length < batchSize) continue;
    yield batch;
    batch = '';
  }
  if (batch) yield batch;
}

interface Line {
  text: string;
  /** Empty for a line without a time, which therefore comes next. */
  time: string;
}

/** Returns the index of the earliest line, or -1 if all logs have ended. */
function findEarliest(lines: readonly (Line | undefined)[]): number {
  const [earliest] = lines.flatMap((line) => line?.time ?? []).sort();
  return lines.findIndex((line) => line && line.time === earliest);
}

async function* splitLines(log: AsyncIterable<string>): AsyncGenerator<Line, undefined> {
  let incomplete = '';
  for await (const piece of log) {
    const texts = piece.split('\n');
    texts[0] = incomplete + texts[0];
    incomplete = texts.pop() as string;
    yield* texts.map(toLine);
  }
  if (incomplete) yield toLine(incomplete);
}

const toLine = (text: string): Line => ({
  text,
  time: isDated(text) ? text.slice(0, '2000-01-01T00:00:00.000Z'.length) : '',
});
