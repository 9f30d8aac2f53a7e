/** Writes the calculation of a grade into Moodle's feedback, between brackets. All other text is the teacher's, and stays. */
import { html } from '../report/html.ts';
import { assignmentTitle } from './columns.ts';

/** The mark is plain text, so that the teacher sees it in Moodle's editor. */
const markedText: RegExp = new RegExp(`\\[${assignmentTitle}: [^[\\]]*\\]`);

/** Replaces the text of an earlier run where it is, or appends the new one. `unmarked`: earlier texts without the brackets. */
export function replaceFeedback(cell: string, feedback: string, unmarked: readonly string[] = []): string {
  const { text } = html`[${assignmentTitle}: ${feedback.replaceAll('[', '(').replaceAll(']', ')')}]`;
  // One student's text can be the beginning of another's.
  const earlier = unmarked.map((each) => html`${assignmentTitle}: ${each}`.text).sort((a, b) => b.length - a.length);
  const own = markedText.exec(cell)?.[0] ?? earlier.find((each) => cell.includes(each));
  if (!own) return `${cell} ${text}`.trim();
  return decode(own) === decode(text) ? cell : cell.replace(own, () => text);
}

const characters: Readonly<Record<string, string>> = { lt: '<', gt: '>', quot: '"', '#39': "'", '#039': "'" };

/** Returns a text without the differences that Moodle's export makes: it decodes some entities, and replaces line breaks by spaces. */
const decode = (text: string): string =>
  text
    .replaceAll(/&(?:amp;)+/g, '&')
    .replaceAll(/&(lt|gt|quot|#0?39);/g, (entity, name: string) => characters[name] ?? entity)
    .replaceAll(/\s+/g, ' ');

/** Writes a leading `-` or `=` as an HTML entity. Otherwise, the CSV file would get an apostrophe before it, which Moodle shows. */
export const withoutFormula = (cell: string): string =>
  cell.replace(/^[=+\-@＝＋－＠](?=.)/s, (sign) => `&#${sign.codePointAt(0)};`);
