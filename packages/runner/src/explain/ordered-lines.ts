/** Lists the lines of a call in the order in which they ran. A helper's lines are indented below its call. */
import type { CallValues, CodeLine } from '@weekend/grading/code-lines';
import { type ExplainedLine, formatRun, listRuns, type PlacedRun, withoutRepeatedObjects } from './explain-values.ts';
import { isFoldedPass } from './folds.ts';

type FoldedRun = PlacedRun & { omitted?: number };

/** With `formatGap`, its text replaces the middle of each long loop. */
export function orderedLines(call: CallValues, formatGap?: (count: number) => string): ExplainedLine[] {
  const all: FoldedRun[] = listRuns(call);
  const placeOf = ({ file, line }: Omit<CodeLine, 'text'>): string => `${file}:${line}`;
  const ofRuns = new Set(all.flatMap(({ file, lines }) => lines.map((line) => placeOf({ file, line }))));
  const shown: ExplainedLine[] = [];
  const levels: Level[] = [];
  const listed = new Set<string>();
  const isListed = (line: CodeLine): boolean => listed.has(placeOf(line));
  let latest: CodeLine[] = [];
  for (const run of withoutRepeatedObjects(formatGap ? foldLongLoops(all) : all)) {
    // An `else` belongs to no statement, so it goes with the line after it.
    const isOwn = (each: CodeLine): boolean => run.lines.includes(each.line + Number(!ofRuns.has(placeOf(each))));
    const own = call.lines.filter((each) => each.file === run.file && isOwn(each));
    // Several statements on one line, and the passes of a loop on one line, share their code.
    const added = own.filter((each) => levels.length !== run.depth + 1 || !latest.includes(each));
    const isBrief =
      (run.depth >= Math.max(1, levels.length) && signature.test(`${own[0]?.text}`)) || added.every(isListed);
    const move = enterLevel(levels, run.depth, own[0]?.text.search(/\S/) ?? 0);
    if (added.length > 0) latest = own;
    for (const each of added) listed.add(placeOf(each));
    shown.push(...(isBrief ? shorten(added) : added).map((each) => ({ ...each, text: move(each.text), runs: [] })));
    shown.at(-1)?.runs.push(...textsOf(run, formatGap));
  }
  // These are constants, and the lines after the last recorded value.
  const rest = call.lines.filter((each) => !ofRuns.has(placeOf(each)) && !isListed(each));
  return [...shown, ...rest.map((each) => ({ ...each, runs: [] }))];
}

const signature = /\) *(:.*)?(=> )?\{$/;

/** Only the first run of a pass names it. */
function textsOf(run: FoldedRun, formatGap?: (count: number) => string): string[] {
  const text = run.omitted ? formatGap?.(run.omitted) : formatRun(run, run.begins ? run.repetitions.slice(-1) : []);
  return text ? [text] : [];
}

/** A running function: how far its lines move to the right, and where its latest statement begins. */
type Level = { shift: number; column: number };

/** Ends the deeper levels. Returns a function that moves a line of this level to its place. */
function enterLevel(levels: Level[], depth: number, indent: number): (text: string) => string {
  const shift = levels[depth]?.shift ?? (levels.at(-1)?.column ?? indent - 2) + 2 - indent;
  levels.length = depth;
  levels.push({ shift, column: indent + shift });
  return (text) => text.replace(/^\s*/, (spaces) => ' '.repeat(Math.max(0, spaces.length + shift)));
}

/** Keeps only the beginning of a helper's signature, or of a statement that is already shown. */
const shorten = (lines: readonly CodeLine[]): CodeLine[] =>
  lines.slice(0, 1).map((each) => {
    const start = /^\s*.{0,56}(?= |$)/.exec(each.text)?.[0] ?? each.text;
    return { ...each, text: start === each.text && lines.length === 1 ? start : `${start} …` };
  });

/** Replaces neighbouring folded passes, with the helpers that they call, by one run that counts them. */
function foldLongLoops(runs: readonly FoldedRun[]): FoldedRun[] {
  const kept: FoldedRun[] = [];
  for (const run of runs) {
    const [last, isFolded] = [kept.at(-1), run.repetitions.some(isFoldedPass)];
    if (!last?.omitted || !(isFolded || run.depth > last.depth))
      kept.push(isFolded ? { ...run, inputs: [], results: [], omitted: 1 } : run);
    else if (run.begins && run.depth === last.depth && run.repetitions.length === last.repetitions.length)
      last.omitted++;
  }
  return kept;
}
