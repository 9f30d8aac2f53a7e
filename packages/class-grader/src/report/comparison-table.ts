/** Shows a comparison by function in two columns, on the mentor's pages and in the workbench. */
import { t } from '@weekend/messages/t';
import { type CodeLine, type ComparedLine, type Comparison, describeComparison } from '@weekend/workshop/comparison';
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
      ({ name, yours, solution }) => html`<tr><th colspan="2">${name}</th></tr>
<tr><td>${codeBlock(addColors(yours), `${stage.name}.ts`, marked)}</td><td>${codeBlock(addColors(solution), solution[0]?.file ?? '')}</td></tr>
`,
    );
  const table = html`<table class="functions"><tr><th>${owner}</th><th>${t('comparison-solution-column')}</th></tr>
${rows}</table>`;
  return html`${describeComparison(comparison).map((text) => html`<p>${text}</p>`)}${rows.length > 0 && table}`;
}

function addColors(lines: readonly ComparedLine[]): (ComparedLine & { colored: Html })[] {
  const code = lines.map(({ text }) => text).join('\n');
  // The parser recognizes a method only inside an object.
  const isMethod = /^(async )?\w+(<.*>)?\(/.test(code);
  const colored = highlight(`${isMethod ? '({' : ''}\n${code}`).split('\n');
  return lines.map((line, i) => ({ ...line, colored: new Html(colored[i + 1] ?? '') }));
}
