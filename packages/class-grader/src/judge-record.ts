/** Collects the events of a judge for one submission, and the reason why the run ended. */
import { RunRecord } from '@weekend/runner/isolation/run-record';
import type { JudgeEvent } from './judge/events.ts';

export class JudgeRecord extends RunRecord {
  /** The sandbox ended before the judge. */
  isGone = false;
  hasStarted = false;
  onEvent = (): void => {};
  onSuite = (): unknown => undefined;
  onMilestone: ((id: string) => void) | undefined;

  addEvent(event: JudgeEvent): void {
    this.onEvent();
    if (event.kind === 'ready') this.hasStarted = true;
    else if (event.kind === 'gone') this.isGone = true;
    else if (event.kind === 'unreadable') this.ending ??= event;
    else if (event.kind !== 'tick') this.add(event);
    if (event.kind === 'suite') this.onSuite();
    if (event.kind === 'proving') this.onMilestone?.(event.id);
  }
}
