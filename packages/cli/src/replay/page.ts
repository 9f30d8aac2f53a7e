/** Writes a failing run as one HTML file: a space-time diagram, a list of its events, and the state of each node. */

import { language } from '@weekend/messages/language';
import { stageTitle } from '@weekend/messages/stage-title';
import { t } from '@weekend/messages/t';
import type { Shape, Trace } from '@weekend/protocol';
import { escapeHtml } from '@weekend/protocol/escape-html';
import { layout, renderSvg } from '@weekend/trace-view/diagram';
import { type Step, steps } from '@weekend/trace-view/text';
import type { Failure } from '@weekend/workshop/grade';
import type { Stage } from '@weekend/workshop/stages';
import { script, style } from './page-parts.ts';
import { findRunFormatter } from './run-formatter.ts';
import { formatCall } from './step-lines.ts';

/** The maximum number of steps. A longer diagram would be unreadable. */
const maxSteps = 400;

export function page(stage: Stage, title: string, failure: Failure, trace: Trace<Shape>): string {
  const artist = findRunFormatter(stage);
  const all = steps(trace, artist);
  const shownSteps = all.slice(-maxSteps).map(withRecordedDetails);
  const diagram = layout(trace, artist, { from: all.length - shownSteps.length });
  const drawing = renderSvg(diagram, {
    title: t('run-diagram', { title }),
    broken: shownSteps.findIndex(({ event }) => event === failure.event),
  });
  const legend = diagram.epochs.map(({ epoch, name }) => `<li class="e${epoch % 8}">${escapeHtml(name)}</li>`).join('');
  return `<!doctype html>
<html lang="${language()}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'">
<title>${escapeHtml(`${failure.rule} – ${stageTitle(stage)}`)}</title>
<style>${style}</style>
<header>
<p class="stage">${escapeHtml(`${stage.number} · ${stageTitle(stage)}`)}</p>
<h1>${escapeHtml(title)}</h1>
<p class="rule">✘ ${escapeHtml(failure.rule)}</p>
<p>${escapeHtml(failure.message)}</p>
<p class="dim">${escapeHtml(t('run-again'))} <code>${escapeHtml(failure.replay)}</code></p>
</header>
<main>
<section class="drawing" aria-label="${escapeHtml(t('run-diagram-label'))}">
<p class="dim">${escapeHtml(t('run-how'))}</p>
<ul class="legend run">${legend}${signs()}</ul>
${drawing}
</section>
<aside aria-live="polite"><h2 id="where">${escapeHtml(t('run-step'))}</h2><div id="state"></div></aside>
<section class="list"><h2>${escapeHtml(t('run-steps'))}</h2>
<ol start="${all.length - shownSteps.length + 1}">${shownSteps.map(item).join('\n')}</ol>
</section>
</main>
<script>${script(shownSteps.map((step, i) => toPageStep(step, i, shownSteps.length)))}</script>
</html>
`;
}

/** Lists the set-up, the lines that ran and the printed text before the effects of a step. */
function withRecordedDetails(step: Step<Shape>): Step<Shape> {
  const calls = (step.calls ?? []).flatMap((call) => [...formatCall(call), ...call.printed.map((line) => `│ ${line}`)]);
  return { ...step, effects: [...(step.setUp === undefined ? [] : [step.setUp]), ...calls, ...step.effects] };
}

const signs = (): string =>
  [`● ${t('run-receives')}`, `◷ ${t('run-timer')}`, `▲ ${t('run-boots')}`, `✕ ${t('run-lost')}`, `┄ ${t('run-never')}`]
    .map((symbol) => `<li class="sign">${escapeHtml(symbol)}</li>`)
    .join('');

const item = ({ text: words, effects }: Step<Shape>): string =>
  `<li>${escapeHtml(words)}${effects.length > 0 ? `<br><span class="dim">${escapeHtml(effects.join('; '))}</span>` : ''}</li>`;

const toPageStep = ({ text: words, at, node, state, changes, effects }: Step<Shape>, i: number, all: number) => ({
  place: t('run-place', { place: i + 1, all, text: words }),
  ...(node !== undefined && state === undefined && { down: t('step-down', { node }) }),
  at,
  node,
  state,
  changed: changes.map(({ path, before }) => ({
    path,
    ...(before !== undefined && { was: t('run-was', { value: JSON.stringify(before) }) }),
  })),
  effects,
});
