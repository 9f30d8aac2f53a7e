// The chart of the class: a bar per step, with the part of its students who may need help.
import { drawAll, setText, t } from './page.js';

const chart = document.getElementById('chart');

/** Keeps the bar of a single student low. */
const minScale = 4;

/** Returns the chart's groups of bars: one per stage, and one per state outside the stages. Each bar has its rows. */
export function groupRows(stages, rows) {
  const count = (id, mark, title) => {
    const own = rows.filter(({ bar }) => bar === id);
    return { id, mark, title, rows: own, stuck: own.filter(({ isStuck }) => isStuck).length };
  };
  const outside = (id, mark, title) => ({ title, bars: [count(id, mark, title)] });
  const inside = (stage) => ({
    title: nameStage(stage),
    bars: stage.bars.map((bar) => {
      const [mark, title] = labelBar(bar);
      return count(bar.id, mark, `${stage.number} · ${title}`);
    }),
  });
  return [
    outside('not-started', '–', t('notStarted')),
    ...stages.map(inside),
    outside('other', '?', t('otherStep')),
    outside('vault', '+', 'Vault'),
    outside('on-break', '✔', t('onBreak')),
    outside('finished', '✔', t('finished')),
  ];
}

export const nameStage = ({ number, title, isExtra }) =>
  `${number} ${isExtra ? t('extraStage', { stage: title }) : title}`;

function labelBar(bar) {
  if (bar.kind === 'step') return [bar.number, t('numberedStep', bar)];
  return bar.kind === 'further' ? ['+', t('goingFurther')] : ['•', bar.title];
}

/** Draws the groups that have students. A group also stays while one of its bars is chosen or has the focus. */
export function drawChart(groups, chosen, choose) {
  const sizes = groups.flatMap(({ bars }) => bars.map(({ rows }) => rows.length));
  chart.style.setProperty('--scale', Math.max(minScale, ...sizes));
  drawAll(chart, 'group', groups, (group, { title, bars }) => {
    group.hidden = !bars.some((bar) => bar.rows.length > 0 || bar === chosen) && !group.matches(':focus-within');
    group.style.setProperty('--bars', bars.length);
    setText(group, '.caption', title).title = title;
    drawAll(group.querySelector('.bars'), 'bar', bars, (button, bar) => {
      drawBar(button, bar);
      button.ariaPressed = bar === chosen;
      button.onclick = () => choose(bar === chosen ? undefined : bar);
    });
  });
}

/** Scrolls a chart that is wider than the screen to the chosen bar, or else to the highest one. */
export function revealBar() {
  const [highest] = [...chart.querySelectorAll('.fill')].sort((a, b) => b.offsetHeight - a.offsetHeight);
  (chart.querySelector('[aria-pressed=true]') ?? highest).scrollIntoView({ block: 'nearest', inline: 'center' });
}

function drawBar(button, { mark, title, rows, stuck }) {
  const count = rows.length;
  button.title = [title, t('count', { count }), ...(stuck > 0 ? [t('stuckCount', { count: stuck })] : [])].join(' · ');
  button.ariaLabel = button.title;
  button.tabIndex = count > 0 ? 0 : -1;
  button.style.setProperty('--count', count);
  button.style.setProperty('--stuck-count', stuck);
  setText(button, '.total', count > 0 ? `${count}` : '');
  setText(button, '.help', stuck > 0 ? `${stuck}` : '');
  setText(button, '.tick', `${mark}`);
}
