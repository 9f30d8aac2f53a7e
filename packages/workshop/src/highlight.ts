/** Converts TypeScript to coloured HTML, for the book and for comparisons. */
import { classHighlighter, highlightCode } from '@lezer/highlight';
import { parser } from '@lezer/javascript';
import { escapeHtml } from '@weekend/protocol/escape-html';

/** Wraps each token in an element with the class that the editor uses, such as `tok-keyword`. */
export function highlight(code: string): string {
  const parts: string[] = [];
  const addText = (text: string, classes: string): void =>
    void parts.push(classes ? `<span class="${classes}">${escapeHtml(text)}</span>` : escapeHtml(text));
  highlightCode(code, parser.configure({ dialect: 'ts' }).parse(code), classHighlighter, addText, () =>
    parts.push('\n'),
  );
  return parts.join('');
}
