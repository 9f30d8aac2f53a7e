/** Formats the running work and the remaining time for the progress line of `class grade`. */
import { t } from '@weekend/messages/t';
import { redrawLine } from './progress.ts';
import type { Timeline } from './timeline.ts';

/** Shows the file that has run longest, because a teacher wants to know what the run waits for. `count` begins the line. */
export function drawLiveLine(timeline: Timeline, count: string): void {
  const [file] = timeline.running;
  if (!file) return;

  const { student, stage, milestone, startMs } = file;
  const number = stage.milestones.findIndex(({ id }) => id === milestone) + 1;
  const place = number > 0 ? ` · ${t('class-live-milestone', { number, count: stage.milestones.length })}` : '';
  const elapsed = formatElapsed(performance.now() - startMs);
  redrawLine(`${count} ${student} · ${stage.name}`, `${place} · ${elapsed}${formatRemaining(timeline)}`);
}

/** Returns the end of a progress line. It is empty if there is no estimate. */
export function formatRemaining(timeline: Timeline): string {
  const seconds = Math.ceil(timeline.estimateRemainingMs() / 1000);
  if (seconds === 0) return '';
  if (seconds < 60) return ` · ${t('class-remaining-seconds', { seconds })}`;
  return ` · ${t('class-remaining', { minutes: Math.round(seconds / 60) })}`;
}

function formatElapsed(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
