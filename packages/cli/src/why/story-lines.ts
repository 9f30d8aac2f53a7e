/** Formats a harmful run for the terminal. */
import type { StoryLine } from '@weekend/lessons/why';
import { language } from '@weekend/messages/language';
import { colorize, stripControlCharacters, wrapText } from '@weekend/system/terminal/text';
import { defaultRoom } from '../grade/failure-lines.ts';

export const paragraph = (text: string, first = '  '): string[] =>
  wrapText(stripControlCharacters(text), first, defaultRoom().columns);

/** Returns the numbered moves, and the harm below them. An arrow marks the move with the wrong decision. */
export const storyLines = (story: readonly StoryLine[], harm: string): string[] => [
  ...story.flatMap(({ text, results, isDecision }, i) =>
    paragraph(
      [text, ...results].join(language() === 'ja' ? '' : ' '),
      `  ${isDecision ? colorize('yellow', '→') : ' '} ${String(i + 1).padStart(2)}  `,
    ),
  ),
  ...paragraph(harm, '  ✘     ').map((line) => colorize('red', line)),
];
