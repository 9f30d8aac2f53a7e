/** Formats a trace as a short transcript. Routine events are summarized, and the middle of a long run is left out. */
import type { Shape, Trace } from '@weekend/protocol';
import { type Line, lines } from './lines.ts';
import type { MessageFormatter } from './message-formatter.ts';
import { findRepeatedRounds } from './repeated-rounds.ts';

export interface TranscriptOptions {
  /** The largest number of lines. Default: no limit. */
  lines?: number;
  /** Whether to write the time before each line. */
  times?: boolean;
  /** Whether to show routine events one by one. */
  routine?: boolean;
  /** The fields on which the broken rule depends, such as `role.matchIndex`. An event that changes one is not folded. */
  dependsOn?: readonly string[];
  /** Formats the line that replaces several others. Default: in English. */
  formatOmitted?: (count: number, what: OmittedKind) => string;
  /** Formats any other line. Default: its text. */
  formatLine?: (line: Line) => string;
}

type OmittedKind = 'event' | 'routine event' | 'more round';

/** Formats a trace. The last event is the result of the run. It is always shown, and so is the handler call that sent it. */
export function formatTranscript<S extends Shape>(
  trace: Trace<S>,
  teller: MessageFormatter<S>,
  telling: TranscriptOptions = {},
): string[] {
  const maxLines = telling.lines ?? Number.POSITIVE_INFINITY;
  const endsWithSend = trace.at(-1)?.kind === 'send';
  const lastTurn = trace.findLastIndex(({ kind }) => kind === 'deliver' || kind === 'timer');
  const all = withoutRepetitions(lines(trace, teller, telling.dependsOn)).map((line) =>
    endsWithSend && lastTurn >= 0 && line.event >= lastTurn ? { ...line, weight: 'matters' as const } : line,
  );
  let story = telling.routine ? all.map(whole) : fold(all, (line) => line.weight === 'routine', 'routine event');
  if (story.length > maxLines) story = inRounds(story);
  if (story.length > maxLines) story = foldedFromTheStart(all, maxLines);
  if (story.length > maxLines) story = withoutMiddle(story, maxLines);
  return story.map((part) => textOf(part, telling));
}

/** Combines messages to several receivers into one line: `n1@1 -> n2 n3 RequestVote last=0@0`. */
function withoutRepetitions(all: readonly Line[]): Line[] {
  const merged: Line[] = [];
  for (const line of all) {
    const before = merged.at(-1);
    const joined = before && joinedTo(before, line);
    if (joined) merged[merged.length - 1] = joined;
    else merged.push(line);
  }
  return merged;
}

function joinedTo(before: Line, { message, weight }: Line): Line | undefined {
  const { head, to, tail } = before.message ?? {};
  if (to === undefined || message?.head !== head || message?.tail !== tail || to.split(' ').includes(message?.to ?? ''))
    return undefined;
  const all = `${to} ${message?.to}`;
  return {
    ...before,
    ...(weight === 'matters' && { weight }),
    text: `${head}${all}${tail}`,
    message: { head: head ?? '', to: all, tail: tail ?? '' },
  };
}

/** A line, or a number of lines that are left out. */
type Part = { line: Line } | { omitted: number; what: OmittedKind };

const whole = (line: Line): Part => ({ line });

/** Combines repeated rounds, such as elections that fail again and again. */
function inRounds(story: readonly Part[]): Part[] {
  return findRepeatedRounds(story, (part) => textOf(part, {}).replaceAll(/(?<=[@=#])\d+/g, '#')).flatMap(
    (each): Part[] => {
      if (!('between' in each)) return [each];
      return [...each.first, { omitted: each.between, what: 'more round' }, ...each.last];
    },
  );
}

/** Summarizes as little as necessary, starting with the oldest events, because the end matters most. */
function foldedFromTheStart(all: readonly Line[], maxLines: number): Part[] {
  const upTo = (end: number) =>
    fold(all, ({ weight }, i) => weight === 'routine' || (i < end && weight !== 'matters'), 'event');
  let [enough, tooFew] = [all.length, 0];
  while (enough - tooFew > 1) {
    const middle = Math.floor((enough + tooFew) / 2);
    if (upTo(middle).length <= maxLines) enough = middle;
    else tooFew = middle;
  }
  return upTo(enough);
}

/** Replaces two or more neighbouring lines that can be left out by one line that says how many there were. */
function fold(all: readonly Line[], canOmit: (line: Line, place: number) => boolean, what: OmittedKind): Part[] {
  const story: Part[] = [];
  let run: Line[] = [];
  for (const [i, line] of all.entries()) {
    const folds = i < all.length - 1 && canOmit(line, i);
    if (folds) run.push(line);
    if (folds) continue;
    story.push(...folded(run, what), whole(line));
    run = [];
  }
  return story;
}

function folded(run: readonly Line[], what: OmittedKind): Part[] {
  return run.length < 2 ? run.map(whole) : [{ omitted: run.length, what }];
}

/** Keeps a quarter of the lines for the start and the rest for the end. */
function withoutMiddle(story: readonly Part[], maxLines: number): Part[] {
  const head = Math.floor((maxLines - 1) / 4);
  const tail = Math.max(1, maxLines - 1 - head);
  const middle = story.slice(head, story.length - tail);
  const omitted = middle.reduce((sum, part) => sum + ('omitted' in part ? part.omitted : 1), 0);
  return [...story.slice(0, head), { omitted, what: 'event' }, ...story.slice(story.length - tail)];
}

const inEnglish = (count: number, what: OmittedKind): string => `… ${count} ${what}${count === 1 ? '' : 's'}`;

function textOf(part: Part, { times, formatOmitted = inEnglish, formatLine }: TranscriptOptions): string {
  if ('omitted' in part) return formatOmitted(part.omitted, part.what);
  if (formatLine) return formatLine(part.line);
  return times ? `${part.line.at.toFixed(1).padStart(8)}  ${part.line.text}` : part.line.text;
}
