/**
 * Draws a history as SVG without scripts: one row per process, time from left to right. If the history is illegal, the
 * operations that prove it (the proof) are marked. A short history is shown completely, with labels. A long one has two
 * parts: a small overview of all operations, and below it the proof and the operations near it, large and labelled.
 */

import { escapeHtml } from '@weekend/protocol/escape-html';
import { deadline, type History, type Operation } from '../history.ts';
import type { Model } from '../models/model.ts';
import { texts } from '../texts/texts.ts';
import type { Verdict } from '../verdict.ts';
import { formatCall, formatOperation, maxListedOperations } from './format.ts';
import { type Bar, barHeight, type Layout, layOut, rowHeight } from './layout.ts';
import { overview } from './overview.ts';

/** The maximum number of labelled operations. */
const readable = 60;

export function picture<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  verdict: Verdict,
): string {
  const proof = verdict.kind === 'illegal' ? verdict.evidence.operations : [];
  const shown = chooseOperations(history, model, proof.slice(0, readable));
  const layout = layOut(history, shown, (index) => formatCall(history[index] as Operation<Input, Output>, model));
  const words = describeVerdict(verdict);
  const isWhole = shown.length === history.length;
  const width = Math.max(layout.width, 720);
  const strip = isWhole ? { svg: '', height: 0 } : overview(history, proof, shown, width);
  const detailTop = 16 + words.length * lineHeight + strip.height;
  const height = detailTop + layout.height + 16;
  const note = isWhole ? '' : ` Shown large: ${shown.length} of ${history.length} operations.`;
  const bars = layout.bars.map((bar) => renderBar(bar, proof, formatOperation(history, model, bar.index), width));
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img">
<title>${escapeHtml(`${verdict.kind}: ${history.length} operations.${note}`)}</title>
<desc>${escapeHtml(words.join(' '))}</desc>
<style>${style}</style>
<rect class="paper" width="${width}" height="${height}"/>
${words.map((line, at) => `<text xml:space="preserve" x="12" y="${20 + at * lineHeight}">${escapeHtml(line)}</text>`).join('\n')}
<g transform="translate(0 ${16 + words.length * lineHeight})">${strip.svg}</g>
<g transform="translate(0 ${detailTop})">
${rows(layout, width)}
${bars.join('\n')}
</g>
</svg>
`;
}

const lineHeight = 16;

/** Leaves room for a list of operations with its headline and its last line. */
const maxLines = maxListedOperations + 2;

/** The colours differ for colour-blind readers too. The proof also has thick borders and numbers. */
const style = `
.paper{fill:#fff}text{font:12px ui-monospace,monospace;fill:#222}.name{fill:#666}.row{stroke:#ddd}.tail{stroke:#8a7a3a;stroke-dasharray:2 4}.shown{fill:#8884}
.ok{fill:#cfe3f5;stroke:#4a7ba6}.info{fill:#f3efe0;stroke:#8a7a3a;stroke-dasharray:4 3}.fail{fill:#eee;stroke:#999}
.proof{fill:#ffd9a8;stroke:#c2410c;stroke-width:2.5}.number{fill:#c2410c;font-weight:bold}
.all-ok{stroke:#4a7ba6}.all-info{stroke:#b8a75a}.all-fail{stroke:#aaa}.all-proof{stroke:#c2410c;stroke-width:4}
@media(prefers-color-scheme:dark){.paper{fill:#16181d}text{fill:#e6e6e6}.name{fill:#999}.row{stroke:#333}
.ok{fill:#1e3a52}.info{fill:#3a3520}.fail{fill:#2a2a2a}.proof{fill:#5c2c0a;stroke:#fb923c}.number{fill:#fb923c}.all-proof{stroke:#fb923c}}
`.trim();

function describeVerdict(verdict: Verdict): string[] {
  switch (verdict.kind) {
    case 'ok':
      return ['ok'];
    case 'unknown':
      return [`unknown: ${verdict.words}`];
    case 'illegal': {
      const lines = verdict.evidence.words.split('\n');
      return lines.length <= maxLines
        ? lines
        : [...lines.slice(0, maxLines - 1), texts.moreLines(lines.length - maxLines + 1)];
    }
    default:
      return verdict satisfies never;
  }
}

/**
 * Returns the operations to show large: all if there are few, otherwise the proof and the nearest operations on the
 * same keys.
 */
function chooseOperations<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  proof: readonly number[],
): number[] {
  if (history.length <= readable) return [...history.keys()];
  const operationAt = (index: number): Operation<Input, Output> => history[index] as Operation<Input, Output>;
  const keyOf = (index: number): string => model.partition?.(operationAt(index).input) ?? '';
  const keys = new Set(proof.map(keyOf));
  const centres = proof.length > 0 ? proof : [0];
  const distance = (index: number): number =>
    Math.min(...centres.map((centre) => Math.abs(operationAt(index).call - operationAt(centre).call)));
  const end = Math.max(...proof.map((index) => deadline(operationAt(index))), Number.NEGATIVE_INFINITY);
  const context = [...history.keys()]
    .filter((index) => !proof.includes(index) && operationAt(index).completion.kind !== 'fail')
    .filter((index) => proof.length === 0 || (keys.has(keyOf(index)) && operationAt(index).call <= end))
    .sort((a, b) => distance(a) - distance(b))
    .slice(0, Math.max(0, readable / 2 - proof.length));
  return [...proof, ...context].sort((a, b) => operationAt(a).call - operationAt(b).call);
}

function rows({ names }: Layout, width: number): string {
  return names
    .map((name, row) => {
      const y = row * rowHeight + rowHeight / 2;
      return `<line class="row" x1="0" x2="${width}" y1="${y}" y2="${y}"/><text class="name" x="4" y="${y - 10}">${escapeHtml(name)}</text>`;
    })
    .join('\n');
}

function renderBar(bar: Bar, proof: readonly number[], fullLabel: string, right: number): string {
  const { index, x, y, width, kind, label } = bar;
  const nth = proof.indexOf(index);
  const middle = y + barHeight / 2;
  const tail =
    kind === 'info' ? `<line class="tail" x1="${x + width}" x2="${right}" y1="${middle}" y2="${middle}"/>` : '';
  const number = nth < 0 ? '' : `<text class="number" x="${x}" y="${y - 3}">${nth + 1}</text>`;
  const box = `<rect class="${nth < 0 ? kind : 'proof'}" x="${x}" y="${y}" width="${width}" height="${barHeight}" rx="4"/>`;
  return `<g><title>${escapeHtml(fullLabel)}</title>${tail}${box}<text x="${x + 6}" y="${y + 15}">${escapeHtml(label)}</text>${number}</g>`;
}
