/** Formats a failed simulation for the terminal. */
import { t } from '@weekend/messages/t';
import type { StateSummary } from '@weekend/process';
import { colorize, wrapText } from '@weekend/system/terminal/text';
import type { Explanation } from './explain-failure.ts';
import type { Problem, RunEvent } from './run-context.ts';

/** An unstable cluster can have hundreds of elections. */
const shownElections = 8;

export function formatFailure(problem: Problem, explanation: Explanation): string[] {
  const { plan, result } = explanation;
  const hidden = result.events.filter(({ kind }) => kind === 'elected').slice(0, -shownElections);
  const section = (title: string, lines: string[]) => (lines.length > 0 ? ['', title, ...lines] : []);
  return [
    ...wrapText(
      `${colorize('red', t('simulate-failed', { seed: plan.seed }))} ${t(`simulate-problem-${problem.kind}`)}`,
    ),
    ...problem.detail
      .split('\n')
      .filter(Boolean)
      .map((line) => `  ${line}`),
    ...section(
      t('simulate-events', { nodes: plan.nodes, faults: plan.faults.length + plan.steps.length }),
      result.events.filter((event) => !hidden.includes(event)).map(formatEvent),
    ),
    ...section(
      t('simulate-nodes'),
      Object.entries(result.nodes).map(([id, state]) => `  ${id} ${formatState(state)}`),
    ),
    '',
    ...wrapText(formatCause(explanation)),
  ];
}

const formatEvent = ({ at, kind, nodes, duration = 0 }: RunEvent): string =>
  `${(at / 1000).toFixed(2).padStart(7)} s  ${t(`simulate-event-${kind}`, { nodes: nodes.join(', ') })}${duration > 0 ? ` (${duration} ms)` : ''}`;

function formatState(state: StateSummary | null): string {
  if (!state?.role) return t('simulate-down');
  const fields = ['term', 'lastIndex', 'commitIndex', 'snapshotIndex', 'voters'].map(
    (name) => `${name}=${state[name]}`,
  );
  return [String(state.role).padEnd(9), ...fields].join(' ');
}

function formatCause({ stages, failsWithReferences }: Explanation): string {
  if (failsWithReferences) return t('simulate-cause-provided');
  if (stages.length === 0) return t('simulate-cause-several');
  return t(stages.length === 1 ? 'simulate-cause-stage' : 'simulate-cause-any', { stages: stages.join(', ') });
}
