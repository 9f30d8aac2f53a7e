/** Shows a comparison by function in two columns, on the mentor's pages and in the workbench. */
import { t } from '@weekend/messages/t';
import {
  type CodeLine,
  type ComparedLine,
  type Comparison,
  describeComparison,
} from '@weekend/workshop/comparison/compare';
import { highlight } from '@weekend/workshop/highlight';
import type { Stage } from '@weekend/workshop/stages';
import { codeBlock } from './code-block.ts';
import { Html, html } from './html.ts';

/** `owner`: the heading of the left column. A function with `marked` lines is shown even if both sides are the same. */
export function comparisonTable(
  stage: Stage,
  comparison: Comparison,
  owner: string,
  marked: readonly CodeLine[] = [],
): Html {
  const isMarked = ({ file, line }: CodeLine): boolean =>
    marked.some((each) => each.file === file && each.line === line);
  const rows = comparison.functions
    .filter(({ same, yours }) => !same || yours.some(isMarked))
    .map(
      ({ name, yours, solution }): Row => ({
        name,
        left: coloredCode(yours, `${stage.name}.ts`, marked),
        right: coloredCode(solution, solution[0]?.file ?? ''),
      }),
    );
  const table = sideBySide(owner, t('comparison-solution-column'), rows);
  return html`${describeComparison(comparison).map((text) => html`<p>${text}</p>`)}${rows.length > 0 && table}`;
}

interface Row {
  name: string;
  left: Html;
  right: Html;
}

export const sideBySide = (leftHeading: string, rightHeading: string, rows: readonly Row[]): Html =>
  html`<table class="functions"><tr><th>${leftHeading}</th><th>${rightHeading}</th></tr>
${rows.map(
  ({ name, left, right }) => html`<tr><th colspan="2">${name}</th></tr>
<tr><td>${left}</td><td>${right}</td></tr>
`,
)}</table>`;

export const coloredCode = (lines: readonly ComparedLine[], mainFile: string, marked: readonly CodeLine[] = []): Html =>
  codeBlock(addColors(lines), mainFile, marked);

export const linesOf = (file: string, source: string): ComparedLine[] =>
  source.split(/\r\n?|\n/).map((text, i) => ({ file, line: i + 1, text, differs: false }));

function addColors(lines: readonly ComparedLine[]): (ComparedLine & { colored: Html })[] {
  const code = lines.map(({ text }) => text).join('\n');
  // The parser recognizes a method only inside an object.
  const isMethod = /^(async )?\w+(<.*>)?\(/.test(code);
  const colored = highlight(`${isMethod ? '({' : ''}\n${code}`).split('\n');
  return lines.map((line, i) => ({ ...line, colored: new Html(colored[i + 1] ?? '') }));
}
