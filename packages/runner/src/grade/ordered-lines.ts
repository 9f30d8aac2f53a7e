/** Lists the lines of a call in the order in which they ran. A helper's lines are indented below its call. */
import type { CallValues, CodeLine, Repetition } from '@weekend/grading/code-lines';
import { type ExplainedLine, formatRun, listRuns, type PlacedRun, withoutRepeatedObjects } from './explain-values.ts';

/** A long loop keeps this many passes at each end, and a helper this many calls. */
const keptAtEachEnd = 2;

type FoldedRun = PlacedRun & { omitted?: number };

/** With `formatGap`, its text replaces the middle of each long loop. */
export function orderedLines(call: CallValues, formatGap?: (count: number) => string): ExplainedLine[] {
  const all: FoldedRun[] = listRuns(call);
  const placeOf = ({ file, line }: Omit<CodeLine, 'text'>): string => `${file}:${line}`;
  const ofRuns = new Set(all.flatMap(({ file, lines }) => lines.map((line) => placeOf({ file, line }))));
  const shown: ExplainedLine[] = [];
  /** For each depth: how far its lines move to the right, and the indent of its latest statement. */
  const levels: { shift: number; indent: number }[] = [];
  let latest: CodeLine[] = [];
  for (const { omitted, ...run } of withoutRepeatedObjects(formatGap ? foldLongLoops(all) : all)) {
    // An `else` belongs to no statement, so it goes with the line after it.
    const isOwn = (each: CodeLine): boolean => run.lines.includes(each.line + Number(!ofRuns.has(placeOf(each))));
    const own = call.lines.filter((each) => each.file === run.file && isOwn(each));
    const indent = own[0]?.text.search(/\S/) ?? 0;
    const shift = levels[run.depth]?.shift ?? (levels.at(-1)?.indent ?? indent - 2) + 2 - indent;
    // Several statements on one line, and the passes of a loop on one line, share their code.
    const added = own.filter((each) => levels.length !== run.depth + 1 || !latest.includes(each));
    if (added.length > 0) latest = own;
    levels.length = run.depth;
    levels.push({ shift, indent: indent + shift });
    const move = (spaces: string): string => ' '.repeat(Math.max(0, spaces.length + shift));
    shown.push(...added.map((each) => ({ ...each, text: each.text.replace(/^\s*/, move), runs: [] })));
    const text = omitted ? formatGap?.(omitted) : formatRun(run, run.begins ? run.repetitions.slice(-1) : []);
    if (text) shown.at(-1)?.runs.push(text);
  }
  // These are constants, and the lines after the last recorded value.
  const listed = ofRuns.union(new Set(shown.map(placeOf)));
  return [...shown, ...call.lines.flatMap((each) => (listed.has(placeOf(each)) ? [] : { ...each, runs: [] }))];
}

/** Replaces the middle passes of a loop, with the helpers that they call, by one run that counts them. */
function foldLongLoops(runs: readonly FoldedRun[]): FoldedRun[] {
  const isMiddle = ({ number, count }: Repetition): boolean =>
    count > 2 * keptAtEachEnd + 1 && number > keptAtEachEnd && number <= count - keptAtEachEnd;
  const kept: FoldedRun[] = [];
  for (const run of runs) {
    const [last, isFolded] = [kept.at(-1), run.repetitions.some(isMiddle)];
    if (!last?.omitted || !(isFolded || run.depth > last.depth))
      kept.push(isFolded ? { ...run, inputs: [], results: [], omitted: 1 } : run);
    else if (run.begins && run.depth === last.depth && run.repetitions.length === last.repetitions.length)
      last.omitted++;
  }
  return kept;
}
