/** The form of a rule for a habit from another language, and of its result. */
import { encodeText } from '@weekend/protocol/encoded-text';
import type { AnyNode } from 'acorn';
import type { Problems } from '../isolation/problem-text.ts';
import type { ParsedFile, Range } from './parsed-file.ts';
import type { Captures } from './pattern.ts';

type HabitId = Extract<keyof Problems, `habit-${string}`> | 'compile-assignment';

/** The code to replace. */
export interface Advice extends Range {
  instead: string;
  /** What the message quotes. By default, the replaced code. */
  found?: string;
}

export interface Habit extends Advice {
  id: HabitId;
  /** The name of a constant to which the advice assigns. */
  constant?: string;
}

export type Condition = (node: AnyNode, file: ParsedFile, captures: Captures) => boolean;

export type Finder = (node: AnyNode, file: ParsedFile) => Advice | undefined;

/** Either patterns, each with the code to write instead, or a function for what no pattern can describe. */
export type Rule = { id: HabitId } & (
  | { rewrite: Readonly<Record<string, string>>; when?: Condition }
  | { find: Finder }
);

/** Returns the encoded message. */
export function explainHabit({ id, start, end, found, instead, constant }: Habit, source: string): string {
  const advice = encodeText(id, {
    found: shorten(found ?? source.slice(start, end), 60),
    instead: shorten(instead, 240),
  });
  return constant ? `${advice} ${encodeText('habit-constant', { name: constant })}` : advice;
}

/** Returns the code in one line, without the control characters that a terminal would obey. */
function shorten(code: string, maxLength: number): string {
  const line = code.replaceAll(/[\s\p{Cc}]+/gu, ' ');
  return line.length > maxLength ? `${line.slice(0, maxLength)}…` : line;
}
