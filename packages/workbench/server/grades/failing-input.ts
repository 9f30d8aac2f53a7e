/** Returns the input of a failed milestone for its picture, in the stages that send no messages. */
import { parseText } from '@weekend/protocol/encoded-text';
import type { Failure } from '@weekend/workshop/grade';
import type { Bar, FailingInput } from '../http-types.ts';

type Values = Readonly<Record<string, unknown>>;

/** `failure` is untranslated. Returns undefined if a picture would not show the failure. */
export function readFailingInput(stage: string, failure: Failure): FailingInput | undefined {
  if (failure.kind !== 'broken' && failure.kind !== 'threw') return undefined;
  // The pictures of these two stages consist of their events, each of which is an id with values.
  if (stage === 'concurrency') return readTimeline(failure.encoded?.story ?? [], { ...failure.mistake?.values });
  if (stage === 'log-store') return readRecords(failure.encoded?.events?.map(({ text }) => text) ?? []);
  return failure.input;
}

/** Returns the id and the values of an encoded line. A line with a time has the value `ms`. */
function decode(line: string): { id: string; values: Values } {
  const { id = '', values = {} } = parseText(line) ?? {};
  if (id !== 'at') return { id, values };
  const inner = decode(`${values.event}`);
  return { id: inner.id, values: { ...inner.values, ms: values.ms } };
}

/** Returns whether the grader has left out some lines. A picture of the remaining ones would be false. */
const isShortened = (lines: readonly string[]): boolean => lines.some((line) => decode(line).id.startsWith('more-'));

/** Each task and each worker is a bar from its start to its end. */
function readTimeline(lines: readonly string[], mistake: Values): FailingInput | undefined {
  const bars: Bar[] = [];
  for (const { id, values } of lines.map(decode)) {
    const [, subject, what] = /^(task|worker)-(starts|ends|fails|throws)$/.exec(id) ?? [];
    if (!subject) continue;
    const label = subject === 'task' ? `${values.task}` : `${values.from}–${values.to}`;
    const running = bars.find((bar) => bar.label === label && bar.to === undefined);
    if (what === 'starts') bars.push({ label, from: Number(values.ms), isMarked: label === `${mistake.task}` });
    else if (running) Object.assign(running, { to: Number(values.ms), fails: what !== 'ends' });
  }
  const subject = lines.some((line) => decode(line).id === 'worker-starts') ? 'worker' : 'task';
  return bars.length > 1 && !isShortened(lines) ? { kind: 'timeline', subject, bars } : undefined;
}

/** Assigns each sentence of the report to the caller or to the disk. Crashes and gaps are between them. */
function readRecords(lines: readonly string[]): FailingInput | undefined {
  const sides = lines.map((line) => {
    const { id } = decode(line);
    if (/^(open|save|close)-/.test(id)) return 'caller';
    return /^(key-(un)?synced|(old-)?sync-ends|batch-fails(-full)?)$/.test(id) ? 'disk' : 'between';
  });
  return sides.includes('disk') ? { kind: 'records', sides } : undefined;
}
