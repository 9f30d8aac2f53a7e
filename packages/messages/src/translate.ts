/** Turns the encoded texts of a grade into sentences: problems that prevent grading, and lines of a trace. */
import { eventTexts } from '@weekend/grading/texts';
import { renderText } from '@weekend/protocol/encoded-text';
import type { Translation } from './catalogue.ts';
import { problems as en } from './en/problems.ts';
import { problems as ja } from './ja/problems.ts';
import { type Language, language } from './language.ts';

const templates: Record<Language, Record<string, string>> = {
  en: { ...eventTexts.en, ...en },
  ja: {
    ...eventTexts.ja,
    ...en,
    ...(ja satisfies Translation<Omit<typeof en, 'compiler-message'>, typeof ja>),
    'compiler-message': '{japanese}',
  },
};

export const translate = (text: string): string => renderText(text, templates[language()]);
