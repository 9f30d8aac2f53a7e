/** The form of a rule for a habit from another language, and of its result. */
import { encodeText } from '@weekend/protocol/encoded-text';
import type { AnyNode } from 'acorn';
import type { Problems } from '../isolation/problem-text.ts';
import type { ParsedFile, Range } from './parsed-file.ts';
import type { Captures } from './pattern.ts';

type HabitId = Extract<keyof Problems, `habit-${string}`> | 'compile-assignment' | 'compile-other-name';

/** The code to replace. */
export interface Advice extends Range {
  instead: string;
  /** What the message quotes. By default, the replaced code. */
  found?: string;
  /** Whether `instead` only shows a form, such as `if (…) { … }`. The compiler checks all other advice. */
  isSketch?: boolean;
  /** The declaration of a constant to which the advice assigns. */
  constant?: Range & { name: string };
}

export interface Habit extends Advice {
  id: HabitId;
  /** Whether the advice counts only if it removes an error of the compiler. */
  fixesError?: true | undefined;
}

export type Condition = (node: AnyNode, file: ParsedFile, captures: Captures) => boolean;

export type Finder = (node: AnyNode, file: ParsedFile) => Advice | undefined;

/** Either patterns, each with the code to write instead, or a function for what no pattern can describe. */
export type Rule = Pick<Habit, 'id' | 'fixesError'> &
  ({ rewrite: Readonly<Record<string, string>>; when?: Condition } | { find: Finder });

/** Returns the encoded message. */
export function explainHabit({ id, start, end, found, instead, constant }: Habit, source: string): string {
  const code = shorten(found ?? source.slice(start, end), 60);
  const advice = encodeText(id, {
    [id === 'compile-other-name' ? 'name' : 'found']: code,
    instead: shorten(instead, 240),
  });
  return constant ? `${advice} ${encodeText('habit-constant', { name: constant.name })}` : advice;
}

/** Returns the code in one line, without the control characters that a terminal would obey. */
export const inOneLine = (code: string): string => code.replaceAll(/[\s\p{Cc}]+/gu, ' ');

const shorten = (code: string, maxLength: number): string =>
  code.length > maxLength ? `${inOneLine(code).slice(0, maxLength)}…` : inOneLine(code);
