/** The maximum number of lines of a trace, including the broken rule. Longer ones are hard to read. */

import { findRepeatedRounds } from '@weekend/trace-view/text';
import { commonEvent } from '../texts/events.ts';

export const maxTraceLines = 20;

/** The lines that are left for events, because the last line is the broken rule. */
export const maxEventLines = maxTraceLines - 1;

export interface Line {
  text: string;
  /** The text without its numbers. Lines that differ only in numbers can be combined. */
  kind: string;
}

/**
 * Returns a short trace unchanged. In a long one, repeated rounds are replaced by their number, and then the middle is cut.
 * The line `kept` always stays.
 */
export function shortenTrace(story: readonly string[], most: number, kept?: string): string[] {
  if (story.length <= most) return [...story];
  const lines = collapseRounds(story.map((text) => ({ text, kind: text === kept ? text : withoutNumbers(text) })));
  if (lines.length <= most) return lines;
  const gap = (count: number): string[] => (count > 0 ? [commonEvent('more-events', { count })] : []);
  const head = Math.floor((most - 1) / 3);
  const end = lines.length - (most - 1 - head);
  const at = kept === undefined ? -1 : lines.lastIndexOf(kept);
  const middle =
    at >= head && at < end ? [...gap(at - head + 2), lines[at] as string, ...gap(end - at - 1)] : undefined;
  return [...lines.slice(0, middle ? head - 2 : head), ...(middle ?? gap(end - head)), ...lines.slice(end)];
}

/** Keeps the first and the last of several equal rounds. */
export const collapseRounds = (lines: readonly Line[]): string[] =>
  findRepeatedRounds(lines, ({ kind }) => kind).flatMap((part) => {
    if (!('between' in part)) return [part.text];
    const [first, last] = [part.first.map(({ text }) => text), part.last.map(({ text }) => text)];
    const middle = commonEvent(part.first.length === 1 ? 'more-lines' : 'more-rounds', { count: part.between });
    return [...first, middle, ...last];
  });

export const withoutNumbers = (text: string): string => text.replaceAll(/\d+/g, '#');
