/** Formats a quiz card. The question and the answer come last, because a terminal shows the end of a long text. */
import { type Card, tellCard } from '@weekend/lessons/cards';
import { language } from '@weekend/messages/language';
import { t } from '@weekend/messages/t';
import { colorize } from '@weekend/system/terminal/text';
import { paragraph, storyLines } from '../why/story-lines.ts';

export function questionLines(card: Card, cards: readonly Card[]): string[] {
  const { question } = tellCard(card, language());
  const text = t('quiz-card', { number: cards.indexOf(card) + 1, count: cards.length, question });
  return ['', ...codeLines(card), '', ...boldLines(text)];
}

export function answerLines(card: Card): string[] {
  const { answer, setup, story, harm } = tellCard(card, language());
  return [
    '',
    ...paragraph(setup),
    ...storyLines(story, harm),
    '',
    ...boldLines(t('quiz-answer', { answer })),
    ...paragraph(t('quiz-move', { line: card.line, move: card.decidingMove + 1 }), ''),
  ];
}

const boldLines = (text: string): string[] => paragraph(text, '').map((line) => colorize('bold', line));

/** Returns the function with the change, in the notation of a diff. */
function codeLines({ line: changed, after, context }: Card): string[] {
  const indent = context[0]?.text.search(/\S/) ?? 0;
  return context.flatMap(({ line, text }, i) => {
    const spaces = ' '.repeat(Math.min(maxIndent, Math.max(0, text.search(/\S/) - indent)));
    const row = (sign: string, code: string): string[] =>
      paragraph(code, `${String(line).padStart(4)} ${sign} ${spaces}`);
    const gap = i === 1 && line > (context[0]?.line ?? 0) + 1 ? ['       …'] : [];
    if (line !== changed) return [...gap, ...row(' ', text)];
    return [
      ...row('-', text).map((each) => colorize('red', each)),
      ...(after === '' ? [] : row('+', after)).map((each) => colorize('green', each)),
    ];
  });
}

const maxIndent = 16;
