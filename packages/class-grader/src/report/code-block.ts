/** Shows lines of code with their numbers. */
import type { CodeLine } from '@weekend/workshop/comparison/compare';
import { type Html, html } from './html.ts';

type ShownLine = CodeLine & { differs?: boolean; colored?: Html };

/** Highlights the lines that are also in `marked`. Names the file where it differs from the previous line's or `mainFile`. */
export function codeBlock(lines: readonly ShownLine[], mainFile: string, marked: readonly CodeLine[] = []): Html {
  if (lines.length === 0) return html`<p class="dim">–</p>`;
  const rows = lines.map(({ file, line, text, differs, colored = text }, i) => {
    const isMarked = marked.some((each) => each.file === file && each.line === line);
    const heading = file !== (lines[i - 1]?.file ?? mainFile) && html`<b>${file}</b>`;
    return html`${heading}<span${differs && html` class="differs"`}><i>${line}</i>${isMarked ? html`<mark>${colored}</mark>` : colored}</span>`;
  });
  return html`<pre class="code">${rows}</pre>`;
}
