/** Creates the top of the class's page: a chart of the marks, and links with counts to what the mentor should read. */
import { t } from '@weekend/messages/t';
import type { ClassReport } from '../report/document.ts';
import { type Html, html, type Part } from '../report/html.ts';
import { mistakeLine } from '../report/mistakes-page.ts';
import { countSimilar, distributionOf } from './figures.ts';
import { type Action, groupActions } from './findings.ts';

export function firstScreen(report: ClassReport, actions: readonly Action[]): Html {
  const kinds = groupActions(actions).map(([title, { length }]) => t('class-labelled', { title, value: length }));
  const [mistake] = report.mistakes;
  return html`<div class="overview">${chart(report)}
<nav>
<a href="#actions" class="${actions.length > 0 && 'urgent'}">${card(actions.length, t(actions.length === 1 ? 'class-actions-one' : 'class-actions'), kinds.join(' · '))}</a>
<a href="#mistakes">${card(report.mistakes.length, t('class-common'), mistake && mistakeLine(report, mistake))}</a>
<a href="#similar">${card(countSimilar(report), t('class-similar-students'), t('class-similar-caution'))}</a>
</nav></div>`;
}

const card = (count: number, title: string, detail: Part): Html =>
  html`<strong>${count}</strong> <span><u>${title}</u> <small>${detail}</small></span>`;

function chart(report: ClassReport): Html | undefined {
  const distribution = distributionOf(report);
  if (!distribution) return undefined;
  const { median, bars } = distribution;
  const highest = Math.max(...bars.map(({ count }) => count));
  const columns = bars.map(({ from, count }) => {
    const label = from < median.possible ? `${from}+` : from;
    return html`<li><small>${label}</small> ${count > 0 && html`<i style="--share:${(count / highest).toFixed(3)}"></i><b>${count}</b>`}</li>`;
  });
  return html`<figure><figcaption><b>${t('class-chart-marks')}</b> <span>${t('class-median', median)}</span></figcaption>
<ol>${columns}</ol></figure>`;
}
