/** Reads the input of a failed milestone from its events and its mistake, for the stages that send no messages. */
import type { Failure } from '@weekend/workshop/grade';
import type { Bar, FailingInput, Point, Resources } from '../http-types.ts';

type Values = Readonly<Record<string, unknown>>;
type Reader = (lines: readonly string[], values: Values) => FailingInput | undefined;

const readers: Readonly<Record<string, Reader>> = {
  concurrency: readTimeline,
  consistency: readHistory,
  coordinates: readMap,
  'secret-sharing': readShares,
  scheduling: readMachines,
};

/** `failure` is untranslated. Returns undefined if a picture would not show the failure. */
export function readFailingInput(stage: string, failure: Failure): FailingInput | undefined {
  if (failure.kind !== 'broken' && failure.kind !== 'threw') return undefined;
  const lines = (failure.encoded?.story ?? failure.story).filter((line) => !line.startsWith('✘ '));
  // The picture of a log store contains the sentences of the report.
  if (stage === 'log-store') return readRecords(failure.encoded?.events?.map(({ text }) => text) ?? []);
  return readers[stage]?.(lines, { ...failure.mistake?.values });
}

/** Returns the id and the values of an encoded line. A line with a time has the value `ms`. */
function decode(line: string): { id: string; values: Values } {
  try {
    const [id, values] = JSON.parse(/^⟦(.*)⟧$/.exec(line)?.[1] ?? '');
    if (id !== 'at') return { id, values };
    const inner = decode(values.event);
    return { id: inner.id, values: { ...inner.values, ms: values.ms } };
  } catch {
    return { id: '', values: {} };
  }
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

/** Reads lines such as `p1 [0, 4] write "a"`. */
function readHistory(lines: readonly string[]): FailingInput | undefined {
  const bars = lines.flatMap((line): Bar[] => {
    const [, process, from, to, operation] = /^(\S+) \[([\d.e+-]+), ([\d.e+-]+|…)\] (.*)$/.exec(line) ?? [];
    return operation
      ? [{ label: `${process} ${operation}`, from: Number(from), ...(to !== '…' && { to: Number(to) }) }]
      : [];
  });
  return bars.length > 0 && bars.length === lines.length ? { kind: 'timeline', subject: 'operation', bars } : undefined;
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

/** Returns the pairs of numbers in a text, such as `(30, -4)`. */
const pairsIn = (text: unknown, role: Point['role']): Point[] =>
  [...`${text}`.matchAll(/\((-?[\d.]+), (-?[\d.]+)\)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y), role }));

/** Draws only positions in a plane, because a flat map cannot show a wrong height or a third dimension. */
function readMap(_lines: readonly string[], { own, call, result, expected }: Values): FailingInput | undefined {
  const [found, right] = [pairsIn(result, 'found')[0], pairsIn(expected, 'expected')[0]];
  const [start, other] = pairsIn(own ?? call, 'start');
  if (!start || !found || !right || (found.x === right.x && found.y === right.y)) return undefined;
  return { kind: 'points', points: [start, ...(other ? [{ ...other, role: 'other' as const }] : []), right, found] };
}

/** The secret is the value of the polynomial at x = 0. */
function readShares(_lines: readonly string[], { call, result, expected }: Values): FailingInput | undefined {
  const [found, secret] = [Number(result), Number(expected)];
  if (!/^recoverModulo[^…]*$/.test(`${call}`) || !Number.isFinite(found + secret)) return undefined;
  const atZero: Point[] = [
    { x: 0, y: secret, role: 'expected' },
    { x: 0, y: found, role: 'found' },
  ];
  return { kind: 'points', points: [...pairsIn(call, 'share'), ...atZero] };
}

const maxRows = 10;

/** Returns the machines and tasks of the last call, as the lines before it describe them. */
function readMachines(lines: readonly string[], mistake: Values): FailingInput | undefined {
  const last = lines.findLastIndex((line) => /^\w+\(/.test(line));
  const describe = (id: string): string => lines.slice(0, last).findLast((line) => line.startsWith(`${id}: `)) ?? '';
  const ids = new Set(lines[last]?.match(/\b[mt]\d+\b/g));
  for (const id of ids) for (const task of describe(id).match(/\bt\d+\b/g) ?? []) ids.add(task);
  const rows = [...ids].flatMap((id): Resources[] => {
    const isMarked = id === mistake.machine || id === mistake.task;
    const machine = /freeCpu ([\d.]+)\/([\d.]+), freeMemory ([\d.]+)\/([\d.]+)(?:, (.*))?/.exec(describe(id));
    const task = /: cpu ([\d.]+), memory ([\d.]+)(?:, (.*))?/.exec(describe(id));
    if (machine) {
      const [cpu = 0, cpuTotal = 0, memory = 0, memoryTotal = 0] = machine.slice(1).map(Number);
      return [{ id, isMarked, amounts: [cpu, memory], totals: [cpuTotal, memoryTotal], note: machine[5] ?? '' }];
    }
    return task ? [{ id, isMarked, amounts: [Number(task[1]), Number(task[2])], note: task[3] ?? '' }] : [];
  });
  const isWhole = rows.length === ids.size && !isShortened(lines);
  return isWhole && rows.length > 0 && rows.length <= maxRows
    ? { kind: 'machines', rows, call: lines[last] as string }
    : undefined;
}
