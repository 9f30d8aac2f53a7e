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

/** Returns a short trace unchanged. In a long one, repeated rounds are replaced by their number, and then the middle is cut. */
export function shortenTrace(story: readonly string[], most: number): string[] {
  if (story.length <= most) return [...story];
  const lines = collapseRounds(story.map((text) => ({ text, kind: withoutNumbers(text) })));
  if (lines.length <= most) return lines;
  const head = Math.floor((most - 1) / 3);
  const tail = most - 1 - head;
  return [
    ...lines.slice(0, head),
    commonEvent('more-events', { count: lines.length - head - tail }),
    ...lines.slice(-tail),
  ];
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
