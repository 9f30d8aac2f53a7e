/** Writes the calculation of a grade into Moodle's feedback, and keeps every word of the teacher. */
import { en } from '@weekend/messages/en';
import { ja } from '@weekend/messages/ja';
import { html } from '../report/html.ts';
import { assignmentTitle } from './columns.ts';

/** Replaces the sentences of an earlier run where they are, or appends the new ones. Moodle shows the cell as HTML. */
export function replaceFeedback(cell: string, sentences: readonly string[]): string {
  const { text } = html`${assignmentTitle}: ${sentences.join(' ')}`;
  const generated = new RegExp(`${assignmentTitle}:(?:\\s*(?:${sentencePatterns.join('|')}))+`);
  return generated.test(cell) ? cell.replace(generated, () => text) : `${cell} ${text}`.trim();
}

/** Writes a leading `-` or `=` as an HTML entity. Otherwise, the CSV file would get an apostrophe before it, which Moodle shows. */
export const withoutFormula = (cell: string): string =>
  cell.replace(/^[=+\-@＝＋－＠](?=.)/s, (sign) => `&#${sign.codePointAt(0)};`);

/** The patterns of the placeholders that are no number. They are narrow, so that they match no sentence of the teacher. */
const placeholders: Record<string, string> = {
  stage: '[a-z-]+',
  stages: '[a-z, -]+',
  reason: '[^<]*?',
  deadline: '[\\dT :-]+ \\([\\w/+-]+\\)',
  time: '[\\d :-]+',
  score: '\\d+ (?:of|/) \\d+(?: 点)?',
};

const patternOf = (template: string): string =>
  html`${template}`.text
    .replaceAll(/[.*+?^$()|[\]\\]/g, '\\$&')
    .replaceAll(/\{(\w+)\}/g, (_, name: string) => placeholders[name] ?? '\\d+(?:\\.\\d+)?');

/** One pattern for each sentence that a run can write, in both languages. The longest comes first, because it can begin with another. */
const sentencePatterns: readonly string[] = [en, ja]
  .flatMap((texts) => Object.entries<string>(texts))
  .flatMap(([key, text]) => {
    if (/^report-|^class-of$/.test(key)) return [`{stage}: ${text}.`];
    return /^mark-(?!column|total)|^roster-scaled$/.test(key) ? [text] : [];
  })
  .sort((a, b) => b.length - a.length)
  .map(patternOf);
