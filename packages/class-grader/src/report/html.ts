/**
 * Creates self-contained HTML pages without scripts or external resources. All text of students goes through `html`, which
 * escapes it.
 */

import { language } from '@weekend/messages/language';
import { escapeHtml } from '@weekend/protocol/escape-html';
import { lanesStyle } from '@weekend/trace-view/diagram';

/** A text that is already HTML. It comes only from `html`, the diagram and `highlight`, which all escape their texts. */
export class Html {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export type Part = string | number | Html | undefined | false | readonly Part[];

/** Creates HTML from a template, as in html`<b>${name}</b>`. Escapes each inserted value unless it is `Html` itself. */
export function html(texts: TemplateStringsArray, ...parts: readonly Part[]): Html {
  return new Html(texts.reduce((all, text, i) => all + renderPart(parts[i - 1]) + text));
}

/** Escapes a message, and shows its names in backticks as code. */
export const withCode = (text: string): Html =>
  html`${text.split(/`([^`\n]+)`/).map((part, i) => (i % 2 === 1 ? html`<code>${part}</code>` : part))}`;

function renderPart(part: Part): string {
  if (part === undefined || part === false) return '';
  if (part instanceof Html) return part.text;
  if (typeof part === 'object') return part.map(renderPart).join('');
  return escapeHtml(String(part));
}

export function page(title: string, body: Html, ownStyle = ''): string {
  const document = html`<!doctype html>
<html lang="${language()}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>${title}</title>
<style>${new Html(style + lanesStyle + ownStyle)}</style>
</head>
<body>
${body}
</body>
</html>
`;
  return document.text;
}

const style = `
:root { color-scheme: light dark; --line: #8886; --good: #18794e; --bad: #c62a2f; --soft: #8882; }
@media (prefers-color-scheme: dark) { :root { --good: #4cc38a; --bad: #ff9592; } }
body { font: 16px/1.5 system-ui, sans-serif; margin: 2rem auto; max-width: 72rem; padding: 0 1rem; }
h1, h2, h3 { line-height: 1.2; margin: 2rem 0 .5rem; }
table { border-collapse: collapse; margin: 1rem 0; }
th, td { border-bottom: 1px solid var(--line); padding: .3rem .7rem; text-align: left; vertical-align: top; }
td.n, th.n { text-align: right; font-variant-numeric: tabular-nums; }
summary { cursor: pointer; margin: 1rem 0; }
code { background: var(--soft); padding: 0 .2em; border-radius: .2rem; font-size: .9em; }
pre { background: var(--soft); padding: .8rem 1rem; overflow-x: auto; font-size: .85rem; border-radius: .3rem; }
.good { color: var(--good); } .bad { color: var(--bad); } .dim { opacity: .7; }
.bar { background: var(--soft); width: 8rem; height: .7rem; display: inline-block; border-radius: .2rem; overflow: hidden; }
.bar i { background: var(--good); height: 100%; display: block; }
section.milestone { border-left: 3px solid var(--bad); padding-left: 1rem; margin: 1.5rem 0; }
a { color: inherit; }
.lanes { max-width: 44rem; margin: 1rem 0; }
table.functions { table-layout: fixed; width: 100%; }
@media screen and (max-width: 44rem) { table.functions { display: block; overflow-x: auto; } table.functions td { min-width: 17rem; } }
pre.code { white-space: pre-wrap; overflow-wrap: anywhere; margin: .3rem 0; font-size: .8rem; }
pre.code > span { display: block; padding-left: 11ch; text-indent: -11ch; }
pre.code i { display: inline-block; width: 5ch; text-indent: 0; opacity: .7; font-style: normal; user-select: none; }
.differs { background: #38f2; } .differs i::after { content: '▸'; }
.tok-comment { opacity: .7; } .tok-keyword { color: light-dark(#7c3aad, #d19dff); } .tok-typeName { color: light-dark(#0b5cad, #70b8ff); }
.tok-string, .tok-string2 { color: var(--good); } .tok-number, .tok-bool { color: light-dark(#9a4a00, #ffa057); }
mark { background: #fc05; color: inherit; }
.large { zoom: 1.5; } .large pre { white-space: pre-wrap; }
`;
